/* The one rule for what may be published: a value is private unless it has one of these forms. */

/** What a project or a lab declares openly, so that a value which repeats it gives nothing away. */
export interface Declared {
  /** The names of its services. */
  readonly hosts: ReadonlySet<string>;
  readonly ports: ReadonlySet<string>;
  /** Where its containers have mounts, secrets and configs. */
  readonly paths: ReadonlySet<string>;
  /** Whether a value came from the lesson, which is public already. */
  readonly isFromLesson?: (value: string) => boolean;
}

const booleans = /^(true|false|yes|no|on|off)$/i;
const smallNumbers = /^(0|[1-9]\d{0,2})$/;
const settings = new Set(
  `production prod staging development dev test local none auto default latest enabled disabled
  trace debug info notice warn warning error critical fatal json text stdout stderr
  http https tcp udp localhost 0.0.0.0 127.0.0.1 utc etc/utc utf8 utf-8 utf8mb4 c.utf-8 en_us.utf-8`.split(/\s+/),
);
/** A host, with at most a scheme, a port and the number of a database. It has no room for a login or a token. */
const address = /^(?:[a-z][a-z\d+]{0,15}:\/\/)?([\w.-]+)(?::\d{1,5})?(?:\/\d{0,2})?$/;

/** `PASSWORD=postgres` looks like a host. This test only ever makes a value private. */
export const isPasswordName = (name: string): boolean =>
  /(pass(word|wd|phrase)?|pwd?|secret|token|key|pin)\d*$/i.test(name);

/** @param name that of the variable or setting which has the value */
export function isHarmless(value: string, { hosts, ports, paths, isFromLesson }: Declared, name = ''): boolean {
  if (value === '' || isFromLesson?.(value)) return true;
  if (isPasswordName(name)) return false;
  return (
    booleans.test(value) ||
    smallNumbers.test(value) ||
    settings.has(value.toLowerCase()) ||
    ports.has(value) ||
    paths.has(value.replace(/(?<=.)\/$/, '')) ||
    hosts.has(address.exec(value)?.[1] ?? '')
  );
}
