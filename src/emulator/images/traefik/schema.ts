/*
 * The notation of the tables in known-options.ts. An option is written as
 *
 *     [support] name [:type] [=default] [@first-last] [children]
 *
 * support    none: emulated, `~`: has no effect in a lab, `?`: not emulated, `!`: not emulated, and requests must not
 *            pass without it. Children have the support of their parent.
 * name       `*` stands for a name that the user chooses
 * type       bool, int, duration, list, or any (nothing below it is checked); a string by default
 * releases   the first and the last minor release that have the option; either may be left out
 * children   `{…}`: a section, `+{…}`: a section that may be empty, as in `--api`, `[…]`: a list of sections
 */

export type Support = 'emulated' | 'no effect' | 'not emulated' | 'blocks requests';

type Scalar = 'string' | 'bool' | 'int' | 'duration' | 'list' | 'any';

/** An option that Traefik knows. */
export interface Schema {
  readonly name: string;
  readonly support: Support;
  readonly type: Scalar | 'section' | 'optional section' | 'sections';
  readonly byDefault: string | undefined;
  /** The first and the last release that have it, as `releaseOf` numbers them. */
  readonly releases: readonly [first: number, last: number];
  readonly children: readonly Schema[];
}

/** A number that orders minor releases: 211 for 2.11.3, 305 for 3.5.0. */
export function releaseOf(version: string): number {
  const [major = 0, minor = 0] = version.split('.').map((part) => parseInt(part, 10));
  return major * 100 + minor;
}

const marks: Readonly<Record<string, Support>> = { '~': 'no effect', '?': 'not emulated', '!': 'blocks requests' };
const brackets: Readonly<Record<string, Schema['type']>> = {
  '{': 'section',
  '+{': 'optional section',
  '[': 'sections',
};

const TOKEN = /([~?!]?)([\w*]+)(?::(\w+))?(?:=([^\s@{}\]]+))?(?:@([\d.]*)-([\d.]*))?(\+?\{|\[)?|[}\]]/g;

/** Parses a table into the section at its root. */
export function parseSchema(table: string): Schema {
  const tokens = table.matchAll(TOKEN);
  const childrenOf = (inherited: Support): Schema[] => {
    const children: Schema[] = [];
    for (;;) {
      const [, mark = '', name, scalar = 'string', byDefault, first, last, bracket = ''] = tokens.next().value ?? [];
      if (name === undefined) return children;
      const support = marks[mark] ?? inherited;
      children.push({
        name,
        support,
        type: brackets[bracket] ?? (scalar as Scalar),
        byDefault,
        releases: [first ? releaseOf(first) : 0, last ? releaseOf(last) : Infinity],
        children: bracket === '' ? [] : childrenOf(support),
      });
    }
  };
  const children = childrenOf('emulated');
  return { name: '', support: 'emulated', type: 'section', byDefault: undefined, releases: [0, Infinity], children };
}

/** The option with a name in a section, in any release unless one is given. Traefik ignores the case of names. */
export const childOf = (section: Schema, name: string, release?: number): Schema | undefined =>
  section.children.find(
    ({ name: own, releases: [first, last] }) =>
      (own === '*' || own.toLowerCase() === name.toLowerCase()) &&
      (release === undefined || (first <= release && release <= last)),
  );
