import { wait, type Co } from './coroutine.ts';

/** A part of the emulator that is loaded when it is first used: `() => import('./part.ts')`. */
export type Part<Module> = () => PromiseLike<Module>;

/** Loaded modules, by their part. */
const fetched = new WeakMap<Part<unknown>, { readonly module: unknown }>();

/** Marks a part as loaded, for tests and measurements that drive a clock without awaiting anything. */
export function provide<Module>(part: Part<Module>, module: Module): void {
  fetched.set(part, { module });
}

/**
 * Loads a part. Virtual time stops until the driver has the module, however long that takes, so a program never sees a
 * download fail. Whether the part was already loaded has no effect on the time and order of later events either. A script
 * therefore gives the same results in every process and on every network.
 */
export function* load<Module>(part: Part<Module>): Co<Module> {
  return yield* wait<Module>((resume, clock) => {
    if (!fetched.has(part)) clock.hold({ start: part, resolve: (module) => fetched.set(part, { module }) });
    clock.soon(() => resume.value(fetched.get(part)?.module as Module));
    return undefined;
  });
}

/** A coroutine function whose code is loaded when it is first called: the export `name` of a part. */
export function lazy<Module, Name extends keyof Module>(part: Part<Module>, name: Name): Module[Name] {
  return function* (...args: unknown[]): Co<unknown> {
    const module = yield* load(part);
    return yield* (module[name] as (...args: unknown[]) => Co<unknown>)(...args);
  } as Module[Name];
}
