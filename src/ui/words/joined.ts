type Joined<Tables> = Tables extends [infer First, ...infer Rest] ? First & Joined<Rest> : unknown;

/** Joins tables of words. Unlike a spread, a call that's marked as pure is left out of scripts that don't use it. */
export const joined = <Tables extends object[]>(...tables: Tables): Joined<Tables> =>
  Object.assign({}, ...tables) as Joined<Tables>;
