import type { Program } from '../../host/index.ts';
import { load, type Part } from '../../sim/index.ts';

/** A program whose code is loaded when it first runs. `make` creates it from that code, usually for a version. */
export const lazyProgram = <Module>(part: Part<Module>, make: (code: Module) => Program): Program =>
  function* (self) {
    return yield* make(yield* load(part))(self);
  };
