import { waitForReplacement } from '../../bash/process.ts';
import { isBusybox } from '../shared/busybox.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Prints the environment, or runs a command in a changed one. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'i|ignore-environment u|unset=', { stop: true, status: 125 });
  const vars = new Map(options.has('i') ? [] : self.env);
  for (const name of options.values('u')) vars.delete(name);
  const words = [...options.operands];
  for (let m = /^([^=]+)=([^]*)$/.exec(words[0] ?? ''); m; m = /^([^=]+)=([^]*)$/.exec(words[0] ?? '')) {
    vars.set(m[1] ?? '', m[2] ?? '');
    words.shift();
  }
  if (words.length === 0) {
    yield* self.print([...vars].map(([name, value]) => `${name}=${value}\n`).join(''));
    return 0;
  }
  const [command = ''] = words;
  if (self.which(command) === undefined) {
    if (isBusybox(self)) throw new Failure(`can't execute '${command}': No such file or directory`, 127);
    const name = self.argv[0]!;
    yield* self.printError(`${name}: ‘${command.replaceAll('\r', '\\r')}’: No such file or directory\n`);
    if (/\s/.test(command)) yield* self.printError(`${name}: use -[v]S to pass options in shebang lines\n`);
    return 127;
  }
  return (yield* waitForReplacement(self, self.spawn({ argv: words, env: vars }))).code;
});
