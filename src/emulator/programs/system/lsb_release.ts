import { program, readOptions } from '../shared/options.ts';

/** Prints the name and version of the distribution. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'a|all i|id d|description r|release c|codename s|short');
  const release = self.space.files.exists('/etc/os-release') ? self.space.files.readFile('/etc/os-release') : '';
  const value = (key: string): string => new RegExp(`^${key}="?([^"\n]*)`, 'm').exec(release)?.[1] ?? 'n/a';
  const rows = [
    ['i', 'Distributor ID', value('ID').replace(/^./, (c) => c.toUpperCase())],
    ['d', 'Description', value('PRETTY_NAME')],
    ['r', 'Release', value('VERSION_ID')],
    ['c', 'Codename', value('VERSION_CODENAME')],
  ] as const;
  if (!rows.some(([letter]) => options.has(letter)) || options.has('a'))
    yield* self.printError('No LSB modules are available.\n');
  const shown = rows.filter(([letter]) => options.has('a') || options.has(letter));
  yield* self.print(shown.map(([, title, text]) => (options.has('s') ? `${text}\n` : `${title}:\t${text}\n`)).join(''));
  return 0;
});
