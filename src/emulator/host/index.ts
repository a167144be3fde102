export type * from './types.ts';
export * from './errno.ts';
export type * from './file-types.ts';
export * from './image.ts';
export { cellWidth, lastCharacter } from './cells.ts';
export { COSTS } from './costs.ts';
export { History } from './history.ts';
export { utf8Length } from '../sim/index.ts';
export { createHost, Processors, type HostOptions } from './machine.ts';
export { superviseChild } from './docker-init.ts';
export { frameBytes } from './network-files.ts';
export { createPipe } from './pipe.ts';
export { Interrupted, signalNamed, signalNumber, signals, type Signal } from './signals.ts';
export { sysctlFiles, sysctlSettings } from './sysctls.ts';
export { PAGE, tmpfsSize } from './tmpfs.ts';
export { installService } from './unit.ts';
export { standIn } from './stand-in.ts';
export {
  HELLO,
  isOutside,
  NetError,
  PortTaken,
  type Certified,
  type HttpRequest,
  type HttpResponse,
} from '../net/index.ts';
