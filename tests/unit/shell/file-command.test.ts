import { expect, test } from 'vitest';
import { commandToSave, fileSavedBy } from '../../../src/shell/file-command.ts';

test.each([
  { path: 'stack.yml', content: 'services: {}\n' },
  { path: "Kim's app/run.sh", content: "cat > a <<'END_OF_FILE'\n\t$HOME\nEND_OF_FILE\n" },
])('$path is found in the command that saves it', (file) => {
  expect(fileSavedBy(commandToSave(file))).toEqual(file);
});

test.each(['docker ps', "cat > a <<'EOF'\nb\nEOF", "rm b; cat > a <<'END_OF_FILE'\nb\nEND_OF_FILE"])(
  "an author's own command stays a command: %j",
  (line) => expect(fileSavedBy(line)).toBeUndefined(),
);
