import type { Micros } from '../../sim/index.ts';

/* Values and replies of redis. */

/** A reply of redis; an error is `{ error }`, a status such as OK `{ ok }`. */
export type Reply = string | number | null | readonly Reply[] | { readonly error: string } | { readonly ok: string };

/** A string, a list, or a hash. */
type Value = string | string[] | Map<string, string>;
export type Keys = Map<string, Value>;

/** The data about the server that INFO reports. */
export interface Server {
  readonly version: string;
  readonly port: number;
  readonly up: Micros;
}

export type RunCommand = (keys: Keys, args: readonly string[], server: Server) => Reply;
/** The least and the most arguments, and the function that runs the command. */
export type Command = readonly [number, number, RunCommand];

export const wrongType = { error: 'WRONGTYPE Operation against a key holding the wrong kind of value' };
export const noInteger = { error: 'ERR value is not an integer or out of range' };
