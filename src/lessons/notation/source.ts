import type { Flaw, Path } from '../../validation/mistake.ts';
import type { Schema } from '../../validation/schemas.ts';

/*
 * This folder reads hosts, actions and checks, which are written the same way in a course's YAML and in a JSON exercise.
 */

/** The file that is being read. It words each mistake for its format, and knows where it is. */
export interface Source {
  /** A value as the schema reads it; undefined if it has mistakes. */
  readAt<T>(path: Path, value: unknown, schema: Schema<T>): T | undefined;
  report(path: Path, flaw: Flaw): undefined;
}

/** What actions and checks are read in. */
export interface Scope {
  readonly source: Source;
  /** The lab's hosts, in their order. */
  readonly hosts: readonly string[];
}
