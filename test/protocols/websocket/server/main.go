// A server of WebSockets and server-sent events that counts what it does: /counts tells.
//
//	server ADDRESS [TLS-ADDRESS CERTIFICATE KEY]
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/coder/websocket"
)

var accepted, open, received, closedWell, streams, streaming, events atomic.Int64

func counts(w http.ResponseWriter, _ *http.Request) {
	json.NewEncoder(w).Encode(map[string]int64{
		"accepted": accepted.Load(), "open": open.Load(), "received": received.Load(), "closedWell": closedWell.Load(),
		"streams": streams.Load(), "streaming": streaming.Load(), "events": events.Load(),
	})
}

func login(w http.ResponseWriter, _ *http.Request) {
	http.SetCookie(w, &http.Cookie{Name: "session", Value: "s1", Path: "/"})
	fmt.Fprint(w, `{"token":"t1"}`)
}

// Lets in who has logged in.
func guarded(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		session, _ := r.Cookie("session")
		if session == nil || r.Header.Get("Authorization") != "Bearer t1" {
			http.Error(w, "log in first", http.StatusUnauthorized)
			return
		}
		next(w, r)
	}
}

type talk func(ctx context.Context, c *websocket.Conn, r *http.Request, kind websocket.MessageType, message []byte)

func socket(greeting string, answer talk) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		mode := websocket.CompressionContextTakeover
		if r.FormValue("takeover") == "no" {
			mode = websocket.CompressionNoContextTakeover
		}
		http.SetCookie(w, &http.Cookie{Name: "seat", Value: "7", Path: "/"})
		options := websocket.AcceptOptions{Subprotocols: []string{"chat"}, CompressionMode: mode, CompressionThreshold: 1}
		c, err := websocket.Accept(w, r, &options)
		if err != nil {
			return
		}
		accepted.Add(1)
		open.Add(1)
		defer open.Add(-1)
		defer c.CloseNow()
		c.SetReadLimit(32 << 20)
		ctx := context.Background()
		if greeting != "" {
			c.Write(ctx, websocket.MessageText, []byte(greeting))
		}
		for {
			kind, message, err := c.Read(ctx)
			if err != nil {
				if websocket.CloseStatus(err) >= 0 {
					closedWell.Add(1)
				}
				return
			}
			received.Add(1)
			answer(ctx, c, r, kind, message)
		}
	}
}

func echo(ctx context.Context, c *websocket.Conn, _ *http.Request, kind websocket.MessageType, message []byte) {
	c.Write(ctx, kind, message)
}

// Does what a message says. JSON is answered among other traffic.
func chat(ctx context.Context, c *websocket.Conn, r *http.Request, kind websocket.MessageType, message []byte) {
	say := func(text string) { c.Write(ctx, websocket.MessageText, []byte(text)) }
	word, rest, _ := strings.Cut(string(message), " ")
	number, _ := strconv.Atoi(rest)
	switch {
	case kind == websocket.MessageBinary:
		say(fmt.Sprintf("binary %x", message))
	case word == "who":
		who, _ := json.Marshal(map[string]any{"headers": r.Header, "uri": r.RequestURI, "from": r.RemoteAddr})
		say(string(who))
	case word == "close":
		c.Close(websocket.StatusCode(number), "as asked")
	case word == "drop":
		c.CloseNow()
	case word == "burst":
		for i := 1; i <= number; i++ {
			say(fmt.Sprintf(`{"tick":%d}`, i))
		}
	case word == "ping":
		go func() {
			if c.Ping(ctx) == nil {
				say("ponged")
			}
		}()
	case strings.HasPrefix(word, "{"):
		say(`{"type":"news","request":{"id":"other"}}`)
		say(fmt.Sprintf(`{"type":"answer","request":%s}`, message))
	}
}

// Sends the events up to n, or for ever, after the one that the client has; `cut` breaks each stream after so many.
func stream(w http.ResponseWriter, r *http.Request) {
	number := func(text string) int { n, _ := strconv.Atoi(text); return n }
	n, cut, last := number(r.FormValue("n")), number(r.FormValue("cut")), number(r.Header.Get("Last-Event-ID"))
	every, _ := time.ParseDuration(r.FormValue("every"))
	if n > 0 && last >= n {
		w.WriteHeader(http.StatusNoContent)
		return
	}
	streams.Add(1)
	streaming.Add(1)
	defer streaming.Add(-1)
	w.Header().Set("Content-Type", "text/event-stream; charset=utf-8")
	fmt.Fprint(w, ": hello\nretry: 20\n\n")
	for id := last + 1; (n == 0 || id <= n) && r.Context().Err() == nil; id++ {
		events.Add(1)
		fmt.Fprintf(w, "id: %d\nevent: tick\ndata: {\"n\":%d}\n\n", id, id)
		if id-last == cut {
			fmt.Fprint(w, "id: 999\ndata: half")
			w.(http.Flusher).Flush()
			panic(http.ErrAbortHandler)
		}
		w.(http.Flusher).Flush()
		time.Sleep(every)
	}
}

// Answers a prompt word by word, as language models do.
func completion(w http.ResponseWriter, r *http.Request) {
	var asked struct{ Prompt string }
	if r.Header.Get("Content-Type") != "application/json" || json.NewDecoder(r.Body).Decode(&asked) != nil {
		http.Error(w, "no JSON", http.StatusBadRequest)
		return
	}
	streams.Add(1)
	w.Header().Set("Content-Type", "text/event-stream")
	for _, word := range strings.Fields(asked.Prompt) {
		delta, _ := json.Marshal(map[string]string{"delta": word})
		events.Add(1)
		fmt.Fprintf(w, "data: %s\n\n", delta)
		w.(http.Flusher).Flush()
	}
	events.Add(1)
	fmt.Fprint(w, "data: [DONE]\n\n")
}

func main() {
	http.HandleFunc("/counts", counts)
	http.HandleFunc("/login", login)
	http.HandleFunc("/echo", socket("", echo))
	http.HandleFunc("/chat", socket("welcome", chat))
	http.HandleFunc("/members/chat", guarded(socket("welcome", chat)))
	http.HandleFunc("/ticks", stream)
	http.HandleFunc("/members/ticks", guarded(stream))
	http.HandleFunc("POST /completions", completion)
	if len(os.Args) > 2 {
		go func() { log.Fatal(http.ListenAndServeTLS(os.Args[2], os.Args[3], os.Args[4], nil)) }()
	}
	log.Fatal(http.ListenAndServe(os.Args[1], nil))
}
