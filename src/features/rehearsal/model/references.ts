/** A `$` in a value, with what Docker reads as part of it. */
export interface Reference {
  /** Empty if no valid name follows, which is an error. */
  readonly name: string;
  /** What Docker does if the variable isn't set. */
  readonly ifUnset: 'refuses' | 'empty' | 'default';
  readonly isBraced: boolean;
  /** The text before the `$`, and after the name or the closing brace. */
  readonly before: string;
  readonly after: string;
}

/** Docker doesn't substitute inside a default, and accepts one without braces too. */
const reference = /\$(?:\$|\{([a-z_]\w*)(?::?([-?])[^}]*)?\}|([a-z_]\w*)(?::?([-?])[^}]*)?|)/gi;

/** Every `$` in a value that isn't escaped as `$$`. */
export function referencesIn(value: string): Reference[] {
  return [...value.matchAll(reference)].flatMap((match): Reference[] => {
    const [whole, braced, bracedSign, plain = '', sign = bracedSign] = match;
    if (whole === '$$') return [];
    const length = braced === undefined ? plain.length + 1 : whole.length;
    return [
      {
        name: braced ?? plain,
        ifUnset: sign === '?' ? 'refuses' : sign === '-' ? 'default' : 'empty',
        isBraced: braced !== undefined,
        before: value.slice(0, match.index),
        after: value.slice(match.index + length),
      },
    ];
  });
}
