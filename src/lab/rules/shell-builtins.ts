/* Exports the shell's builtins and keywords, by name, without the shell. */

export { synopses } from '../../emulator/bash/builtins/synopses.ts';
