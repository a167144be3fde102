import { checkSteps, textLength } from '../sim/index.ts';
import { encodeUtf8 } from '../sim/utf8.ts';
import { TemplateError } from './error.ts';
import type { Functions } from './functions.ts';

export interface RunOptions {
  /** The code of the functions that the template was parsed with. */
  readonly functions: Functions;
  /** What a key that a map lacks gives. With `field`, the error is that for a struct's missing field. */
  readonly missingKey: 'error' | 'zero' | 'field';
  /** Whether the data is JSON without Go types. */
  readonly isUntyped?: boolean | undefined;
  /** Whether a struct has a field. Only the error for a nil pointer depends on it. */
  readonly hasField?: (type: string, name: string) => boolean;
}

/** A part of a template as errors name it. */
export interface TemplatePosition {
  readonly at: number;
  readonly shown: string;
}

/** A variable. While it has no value, its name refers to the earlier variable of the same name. */
export interface Variable {
  readonly name: string;
  readonly earlier: Variable | undefined;
}

/** `$` holds the data of a template. */
export const dollar: Variable = { name: '$', earlier: undefined };

/** What ended the execution of a list of steps early: `{{break}}` or `{{continue}}`. */
export type Leave = 'break' | 'continue' | undefined;
export type TemplateStep = (run: Run) => Leave;

export function perform(run: Run, steps: readonly TemplateStep[]): Leave {
  run.spend(steps.length);
  for (const step of steps) {
    const leave = step(run);
    if (leave) return leave;
  }
  return undefined;
}

/** Go allows 100,000, but only endless recursion reaches either limit. */
const deepest = 500;
/** The cost of a template's step, in the lab's steps. */
const STEP = 4;

/** One execution of a template: its output, the values of its variables, and its position. */
export class Run {
  readonly options: RunOptions;
  readonly #source: string;
  readonly #name: string;
  readonly #defined: ReadonlyMap<string, readonly TemplateStep[]>;
  out = '';
  dot: unknown;
  #values = new Map<Variable, unknown>();
  /** The name of the defined template that is running. */
  #running: string;
  /** The part that was evaluated last. Errors name it, even if they are detected later. */
  #position: TemplatePosition = { at: 0, shown: '' };
  #depth = 0;
  #steps = 0;

  constructor(
    source: string,
    name: string,
    defined: ReadonlyMap<string, readonly TemplateStep[]>,
    options: RunOptions,
  ) {
    this.#source = source;
    this.#name = this.#running = name;
    this.#defined = defined;
    this.options = options;
  }

  reach(position: TemplatePosition): void {
    this.#position = position;
  }

  fail(message: string): never {
    const { at, shown } = this.#position;
    const before = this.#source.slice(0, at).split('\n');
    const where = `${this.#name}:${before.length}:${encodeUtf8(before.at(-1) ?? '').length}`;
    throw new TemplateError(
      `template: ${where}: executing ${JSON.stringify(this.#running)} at <${shown}>: ${message}`,
      this.out,
    );
  }

  /** The steps of a defined template. */
  stepsOf(name: string): readonly TemplateStep[] {
    const steps = this.#defined.get(name);
    if (!steps) this.fail(`template ${JSON.stringify(name)} not defined`);
    if (this.#depth === deepest) this.fail('exceeded maximum template depth (100000)');
    return steps;
  }

  /** Runs a defined template with its own variables. */
  invoke(name: string, steps: readonly TemplateStep[], data: unknown): void {
    const [values, running, dot] = [this.#values, this.#running, this.dot];
    this.#values = new Map([[dollar, data]]);
    this.#running = name;
    this.#depth++;
    this.within(data, steps);
    this.#depth--;
    [this.#values, this.#running, this.dot] = [values, running, dot];
  }

  /** Performs steps with another value for `.`. */
  within(data: unknown, steps: readonly TemplateStep[]): Leave {
    const before = this.dot;
    this.dot = data;
    const leave = perform(this, steps);
    this.dot = before;
    return leave;
  }

  /** Counts a block of steps. A template runs at one instant, and also outside coroutines, so it has its own count. */
  spend(steps: number): void {
    textLength(this.out.length);
    checkSteps((this.#steps += STEP * (steps + 1)));
  }

  #set(variable: Variable): Variable {
    for (let each: Variable | undefined = variable; each; each = each.earlier) if (this.#values.has(each)) return each;
    return this.fail(`undefined variable: ${variable.name}`);
  }

  valueOf(variable: Variable): unknown {
    return this.#values.get(this.#set(variable));
  }

  /** Gives a variable its first value in this block. */
  declare(variable: Variable, value: unknown): void {
    this.#values.set(variable, value);
  }

  forget(variable: Variable): void {
    this.#values.delete(variable);
  }

  assign(variable: Variable, value: unknown): void {
    this.#values.set(this.#set(variable), value);
  }
}
