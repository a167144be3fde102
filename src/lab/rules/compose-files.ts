/* Exports for editors of Compose files: the format, and the errors that `docker stack deploy` reports for a file. */

export { duration } from '../../emulator/docker/flags/numbers.ts';
export { blame } from '../../emulator/docker/compose-file/blame.ts';
export { faultsOf, placesIn, syntaxErrorIn } from '../../emulator/docker/compose-file/faults.ts';
export { record, serviceFields } from '../../emulator/docker/compose-file/fields.ts';
export { interpolate, substitute } from '../../emulator/docker/compose-file/interpolate.ts';
export { deprecated, unsupported } from '../../emulator/docker/compose-file/load.ts';
export { composeSchema, type Schema } from '../../emulator/docker/compose-file/schema.ts';
export { parseYaml } from '../../emulator/text/yaml/decode.ts';
export { DEEPEST } from '../../emulator/text/yaml/reader.ts';
export { YamlError } from '../../emulator/text/yaml/source.ts';
export type { Dict } from '../../emulator/text/yaml/value.ts';
