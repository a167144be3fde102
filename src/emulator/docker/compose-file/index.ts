/* The parser of Compose files, loaded when a command first needs it. */

export { servicesOf } from './convert/services.ts';
export { imageLabel, scoped, stackLabel } from './convert/names.ts';
export { isBuiltIn, networksOf } from './convert/networks.ts';
export { payloadsOf } from './convert/payloads.ts';
export { sourcesOf } from './files.ts';
export { ForbiddenKeys, ignored, load } from './load.ts';
export { printCompose } from './print.ts';
export { warnOfShortfalls } from './settings.ts';
export { stackSettings } from './stack-settings.ts';
export type { Compose } from './types.ts';
