import { catalogue, hub } from '../emulator/images/index.ts';
import { Lab, type LabOptions } from './lab.ts';
import type { LabHeader } from './port.ts';

export { emulatorVersion, headerOf, topologyOf } from './script/header.ts';

/**
 * Creates a lab in this thread, for tests and tools (a page opens one in a worker with `openLab`). If `options` contain
 * images, the lab has no others, unless they also contain a hub.
 */
export function createLab(header: LabHeader, options: Partial<LabOptions> = {}): Lab {
  return new Lab(
    header,
    options.images ? { hub: undefined, ...options, images: options.images } : { images: catalogue(), hub, ...options },
  );
}
