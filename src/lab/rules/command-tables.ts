/* Exports for programs that read command lines without running them: the tables of `docker`. */

export { changed, declare, type Flag } from '../../emulator/docker/flags/declare.ts';
export { groups, top } from '../../emulator/docker/groups.ts';
export { rootFlags } from '../../emulator/docker/usage.ts';
export { clients } from '../../emulator/docker/versions.ts';
