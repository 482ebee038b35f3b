import java.util.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes ten messages of 50 kB in each compression, each ten in a transaction, and prints the partition of each key. */
public class JavaProducer {
  public static void main(String[] given) throws Exception {
    for (String compression : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
      Map<String, Object> settings =
          Map.of("bootstrap.servers", given[0], "compression.type", compression, "transactional.id", compression, "linger.ms", 0);
      try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
        producer.initTransactions();
        producer.beginTransaction();
        for (int number = 0; number < 10; number++) {
          String key = compression + "\u00fc".repeat(number % 3) + "-".repeat(number);
          var record = new ProducerRecord<>(given[1], key, "0123456789".repeat(5000));
          System.out.println(key + " " + producer.send(record).get().partition());
        }
        producer.commitTransaction();
      }
    }
  }
}
