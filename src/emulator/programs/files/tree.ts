import { program, readOptions } from '../shared/options.ts';
import { matchesAny } from '../shared/paths.ts';

/** `tree [-a] [-d] [-L DEPTH] [DIRECTORY …]`. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'a d L= I= noreport', {
    // The output has no colors.
    inert: 'n',
  });
  const { files } = self.space;
  const depth = Number(options.value('L') ?? Infinity);
  const left = (options.value('I') ?? '').split('|');
  const counts = { directory: 0, file: 0 };
  const lines: string[] = [];
  const walk = (folder: string, lead: string, level: number): void => {
    const names = files
      .list(folder)
      .filter((name) => (options.has('a') || !name.startsWith('.')) && !matchesAny(left, name))
      .map((name) => ({ name, stat: files.stat(`${folder}/${name}`, { followLink: false }) }))
      .filter(({ stat }) => !options.has('d') || stat.kind === 'directory')
      .sort((a, b) => (a.name < b.name ? -1 : 1));
    names.forEach(({ name, stat: { kind, target } }, i) => {
      const last = i === names.length - 1;
      counts[kind === 'directory' ? 'directory' : 'file']++;
      lines.push(`${lead}${last ? '└── ' : '├── '}${name}${target === undefined ? '' : ` -> ${target}`}`);
      if (kind === 'directory' && level < depth)
        walk(`${folder}/${name}`, `${lead}${last ? '    ' : '│   '}`, level + 1);
    });
  };
  for (const place of options.operands.length > 0 ? options.operands : ['.']) {
    const path = self.resolve(place);
    const there = files.exists(path) && files.stat(path).kind === 'directory';
    lines.push(there ? place : `${place}  [error opening dir]`);
    if (there) walk(path, '', 1);
  }
  const { directory, file } = counts;
  const found = `${directory} director${directory === 1 ? 'y' : 'ies'}${options.has('d') ? '' : `, ${file} file${file === 1 ? '' : 's'}`}`;
  yield* self.print(`${lines.join('\n')}\n${options.has('noreport') ? '' : `\n${found}\n`}`);
  return 0;
});
