/* Names of hosts and tasks in narrow places. What a name shares with others is left out before what tells it apart. */

/** The start of each name that it shares with all names of its family, such as `swarm-` or a stack's `shop_`. */
export function sharedPrefixes(names: readonly string[]): ReadonlyMap<string, string> {
  const families = new Map<string, string[]>();
  for (const name of names) {
    const first = /^[^-_.]*/.exec(name)![0];
    families.set(first, [...(families.get(first) ?? []), name]);
  }
  const prefixes = new Map<string, string>();
  for (const family of families.values()) {
    const prefix = family.length > 1 ? commonWords(family) : '';
    for (const name of family) prefixes.set(name, prefix);
  }
  // `web-1` and `db-1` would both become `…1`.
  const rests = new Set(names.map((name) => name.slice(prefixes.get(name)!.length)));
  return rests.size === prefixes.size ? prefixes : new Map(names.map((name) => [name, '']));
}

/** The whole words, with their separators, that all names start with. Something is left of each name. */
function commonWords(names: readonly string[]): string {
  let common = '';
  for (const [word] of names[0]!.matchAll(/[^-_.]*[-_.]/g)) {
    const longer = common + word;
    if (!names.every((name) => name.startsWith(longer) && name !== longer)) break;
    common = longer;
  }
  return common;
}

/**
 * What follows a name's prefix: a stem, whose end may be cut, and the number at the name's end, which always
 * stays. A host's domain belongs to the stem, so that it goes before the host's own name does.
 */
export function nameParts(name: string, prefix: string): { stem: string; number: string } {
  const rest = name.slice(prefix.length);
  const number = /[-_.]?\d{1,4}$/.exec(rest)?.[0] ?? '';
  return { stem: rest.slice(0, rest.length - number.length), number };
}
