/* Exports for code that has to know from an image's name alone whether the emulator knows it, and who can pull it. */

export { isOpenRegistry } from '../../emulator/engine/images/public.ts';
export { catalogue } from '../../emulator/images/hub/facts.ts';
export { isOneOff } from '../../emulator/text/one-off.ts';
export { isStandIn } from '../../emulator/images/hub/index.ts';
