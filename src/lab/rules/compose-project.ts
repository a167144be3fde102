/* Exports for tools that read a Compose project outside a lab, exactly as the emulated `docker compose` does. */

export { printProject } from '../../emulator/docker/compose/model/print.ts';
export { readProject } from '../../emulator/docker/compose/model/read.ts';
export { withoutUnused } from '../../emulator/docker/compose/model/select.ts';
export type * from '../../emulator/docker/compose/model/types.ts';
export { substitute as interpolateAsStack } from '../../emulator/docker/compose-file/interpolate.ts';
export { Variables as ComposeVariables } from '../../emulator/docker/compose/model/variables.ts';
export { targetOf } from '../../emulator/docker/compose/inline-files.ts';
export { absolute, cleanPath } from '../../emulator/docker/compose/model/paths.ts';
