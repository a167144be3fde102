import type { CheckCall } from './checks/call.ts';
import type { CheckLibrary } from './checks/make.ts';
import type { Predicate } from './checks/predicate.ts';
import * as current from './formats/data.ts';

/** A check as version 0.1.0 stored it: a name from the library, then its arguments. */
type ListCall = readonly [name: string, ...args: unknown[]];

const isListCall = (value: unknown): value is ListCall => Array.isArray(value) && typeof value[0] === 'string';

/** The builder as a `lab.ts` gets it. It also takes checks that are lists, such as `['conv', 'web', 2]`. */
export class LessonBuilder extends current.LessonBuilder {
  constructor(library: CheckLibrary, logic?: current.LessonLogic) {
    // Checks without arguments, such as `leader`, aren't functions.
    const functions = Object.entries(library).map(([name, entry]) => [
      name,
      typeof entry === 'function' ? entry : () => entry,
    ]);
    super(Object.fromEntries(functions) as CheckLibrary, logic);
  }

  override check(call: CheckCall | ListCall): Predicate {
    if (!isListCall(call)) return super.check(call);
    const [kind, ...args] = call;
    return super.check({ kind, args: args.map((arg) => this.#argument(arg)) });
  }

  #argument(value: unknown): unknown {
    if (isListCall(value)) return this.check(value);
    return Array.isArray(value) ? value.map((each) => this.#argument(each)) : value;
  }
}
