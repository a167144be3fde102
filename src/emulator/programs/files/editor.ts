import { program, readOptions } from '../shared/options.ts';

/** The number of the OSC sequence that asks a page to open its editor: `edit;HOST;PATH`. */
const OSC = 7700;

/**
 * Stands for full-screen editors, which are not emulated. On a host's terminal, it asks the page to open the file in
 * the page's editor. Elsewhere, it prints that the editor is not emulated, and names alternatives.
 */
export const main = program(function* (self, name) {
  const file = (yield* readOptions(self, '')).operands.find((word) => !word.startsWith('+'));
  const onHost = self.space.base === self.host.root;
  if (file !== undefined && onHost && self.terminal) {
    const path = self.resolve(file);
    yield* self.print(`\x1b]${OSC};edit;${self.host.name};${path}\x07`);
    yield* self.print(`${name}: ${path} is open in the editor of this page; save it there\n`);
    return 0;
  }
  yield* self.printError(
    `${name}: not emulated by Swarmbox; write the file with: cat > ${file ?? 'FILE'} (end with Ctrl-D)\n`,
  );
  return 1;
});
