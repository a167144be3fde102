import type { Process, Program } from '../host/index.ts';
import type { Co, Part } from '../sim/index.ts';
import type { Api } from './api.ts';
import type { FlagTable } from './flags/declare.ts';
import type { Flags } from './flags/flags.ts';
import type { Types } from './flags/types.ts';

/** The syntax of a command, for its usage line, its help and the parser. */
export interface Spec {
  /** What it does. The first sentence is in the help of its group. */
  readonly about: string;
  /** Usage after the command's name. */
  readonly use: string;
  /** The smallest and the largest number of arguments; without the second, any number is allowed. */
  readonly args: readonly [number, number?];
  readonly aliases?: readonly string[];
  /** The name of the same command in another group. */
  readonly also?: string;
  /** Whether flags end at the first argument (the command of `run`, `exec`, `service create`). */
  readonly stop?: boolean;
  /** Its flags, or the module that has them because it handles them. */
  readonly flags?: FlagTable | Part<{ readonly flags: FlagTable }>;
  /** Parsers for certain flags of this command, by name, in place of those for the flags' types. */
  readonly types?: Types;
}

export type Specs = Readonly<Record<string, Spec>>;

/** A parsed command line. */
export interface Call {
  readonly self: Process;
  readonly api: Api;
  /** The full name in help texts: `docker service ls`. */
  readonly path: string;
  readonly args: readonly string[];
  readonly flags: Flags;
  /** The client itself, for commands that end in another one, after a change of `self.argv`. */
  readonly docker: Program;
}

/** A command; returns its exit status, 0 by default. Throws Failure. */
export type Command = (call: Call) => Co<number | void>;

/** `docker NAME …`: a group of commands. A command with only a spec is refused in one line. */
export interface Group {
  readonly about: string;
  /** Shows its help before the error for an unknown command. */
  readonly helps?: boolean;
  /** The part of its usage line after the name, in the error for an unknown command. */
  readonly use?: string;
  readonly specs: Specs;
  readonly commands: Readonly<Record<string, Command>>;
  /** Further commands of the real group, which are refused without a spec. */
  readonly refused?: readonly string[];
  /** Commands whose whole description is shown in the group's help, instead of its first sentence. */
  readonly inFull?: readonly string[];
  /** The prefix of a plugin for errors about the number of arguments. */
  readonly complaint?: string;
  /** Whether the error for an invalid flag comes without the usage line, and with exit status 1 (recording 248). */
  readonly isTerse?: boolean;
}
