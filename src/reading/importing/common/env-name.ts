/** What a variable of the environment is called that stands for a value of a file. */

/** Every machine has these, and what it has in them is not to be sent by chance. */
const OF_MACHINES = /^(PWD|PATH|HOME|USER|USERNAME|LOGNAME|NAME|HOST|HOSTNAME|SHELL|LANG|LANGUAGE|TERM|MAIL|EMAIL)$/

export function envName(name: string): string {
  const words = name.replace(/([a-z])([A-Z])/g, '$1_$2').replace(/\W+/g, '_')
  const upper = words
    .replace(/^_+|_+$/g, '')
    .toUpperCase()
    .slice(0, 56)
  return OF_MACHINES.test(upper) || !/^[A-Z]/.test(upper) ? `TEST_${upper}` : upper
}
