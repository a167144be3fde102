import { Errno, sysctlFiles, sysctlSettings, type Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { isBusybox } from '../shared/busybox.ts';
import { Failure, program, readOptions, type Declared, type Options } from '../shared/options.ts';

const OPTIONS = 'a|A|all e|ignore N|names n|values p|f|load q|quiet system w|write';

const pathOf = (key: string): string => `/proc/sys/${key.replaceAll('.', '/')}`;

/** Why a key could not be read or set, in the words of BusyBox or procps. */
function problemWith(self: Process, key: string, { code, message }: Errno): string {
  if (isBusybox(self)) {
    if (code === 'ENOENT') return `error: '${key}' is an unknown key`;
    return code === 'EINVAL' ? `write error: ${message}` : `error setting key '${key}': ${message}`;
  }
  if (code === 'ENOENT') return `cannot stat ${pathOf(key)}: ${message}`;
  return code === 'EINVAL' ? `setting key "${key}": ${message}` : `permission denied on key "${key}"`;
}

/** Sets a key, or without a value prints it or all keys below it. Returns whether this worked. */
function* handle(self: Process, options: Options<Declared<typeof OPTIONS>>, key: string, value?: string): Co<boolean> {
  const { disk } = self;
  const line = (name: string, text: string): string =>
    options.has('N') ? `${name}\n` : options.has('n') ? `${text}\n` : `${name} = ${text}\n`;
  const linesOf = (name: string): string =>
    disk.stat(pathOf(name)).kind === 'directory'
      ? disk
          .list(pathOf(name))
          .map((child) => linesOf(name === '' ? child : `${name}.${child}`))
          .join('')
      : line(name, disk.readFile(pathOf(name)).replace(/\n$/, ''));
  try {
    if (value === undefined) yield* self.print(linesOf(key));
    else {
      if (!disk.exists(pathOf(key))) throw new Errno('ENOENT');
      disk.writeFile(pathOf(key), `${value}\n`);
      if (!options.has('q')) yield* self.print(line(key, value));
    }
    return true;
  } catch (error) {
    if (!(error instanceof Errno) || error.code === 'EPIPE') throw error;
    if (error.code === 'ENOENT' && options.has('e')) return true;
    yield* self.printError(`sysctl: ${problemWith(self, key, error)}\n`);
    return false;
  }
}

/** `sysctl -p` and `--system`: sets the keys of configuration files. */
function* applyFiles(self: Process, options: Options<Declared<typeof OPTIONS>>): Co<boolean> {
  const named = options.operands.length > 0 ? options.operands : ['/etc/sysctl.conf'];
  let ok = true;
  for (const path of options.has('system') ? sysctlFiles(self.space.files) : named) {
    if (!self.disk.exists(self.resolve(path)))
      throw new Failure(
        `${isBusybox(self) ? `can't open '${path}'` : `cannot open "${path}"`}: No such file or directory`,
      );
    if (options.has('system') && !options.has('q')) yield* self.print(`* Applying ${path} ...\n`);
    for (const [key, value] of sysctlSettings(self.disk.readFile(self.resolve(path))))
      if (!(yield* handle(self, options, key, value))) ok = false;
  }
  return ok;
}

/** Prints and sets kernel parameters, through their files in /proc/sys. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, OPTIONS, {
    args: self.argv.slice(1).flatMap((word) => word.split(/(?<=^--load)=|(?<=^-p)(?=\/)/)),
  });
  if (options.has('p') || options.has('system')) return (yield* applyFiles(self, options)) ? 0 : 1;
  let status = 0;
  for (const word of options.has('a') ? [''] : options.operands) {
    const [key = '', value] = word.split(/=(.*)/s);
    if (options.has('w') && value === undefined) throw new Failure(`"${word}" must be of the form name=value`);
    if (!(yield* handle(self, options, key.trim().replaceAll('/', '.'), value?.trim()))) status = 1;
  }
  return status;
});
