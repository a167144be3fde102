export type * from './types.ts';
export * from './errno.ts';
export type * from './files/file-types.ts';
export * from './image.ts';
export { cellWidth, lastCharacter } from './terminal/cells.ts';
export { COSTS } from './costs.ts';
export { History } from './history.ts';
export { utf8Length } from '../sim/index.ts';
export { createHost, Processors, type HostOptions } from './machine.ts';
export { superviseChild } from './process/docker-init.ts';
export { frameBytes } from './kernel/network-files.ts';
export { createPipe } from './files/pipe.ts';
export { Interrupted, signalNamed, signalNumber, signals, type Signal } from './process/signals.ts';
export { sysctlFiles, sysctlSettings } from './kernel/sysctls.ts';
export { PAGE, tmpfsSize } from './files/tmpfs.ts';
export { installService } from './systemd/unit.ts';
export { standIn } from './systemd/stand-in.ts';
export {
  HELLO,
  isOutside,
  NetError,
  PortTaken,
  type Certified,
  type HttpRequest,
  type HttpResponse,
} from '../net/index.ts';
