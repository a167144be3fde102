import { utf8Length, type Process } from '../../host/index.ts';
import { unpackArchive } from '../../host/archives/tar.ts';
import type { Co } from '../../sim/index.ts';
import { shellQuote } from '../../text/quote.ts';
import { Failure, program, readOptions } from '../shared/options.ts';
import { runOn } from '../shared/remote-command.ts';

interface HostPath {
  readonly host: string | undefined;
  readonly path: string;
}

/** Reads `[user@]host:path`, or a local path. */
function hostPathOf(word: string): HostPath {
  const [, host, path = ''] = /^(?!\/|\.)([^/:]+):(.*)$/.exec(word) ?? [];
  return host === undefined ? { host, path: word } : { host, path: path || '.' };
}

const nameOf = (path: string): string => path.replace(/\/+$/, '').split('/').pop() ?? '';

/** The text of a file, or a directory as an archive. */
function* fetch(self: Process, { host, path }: HostPath, whole: boolean, ssh: readonly string[]): Co<string> {
  const name = shellQuote(nameOf(path));
  const parent = shellQuote(
    path.replace(/\/+$/, '').includes('/') ? path.replace(/\/+$/, '').replace(/\/[^/]*$/, '') || '/' : '.',
  );
  const command = whole ? `tar -cf - -C ${parent} ${name}` : `cat ${shellQuote(path)}`;
  const kind = `if [ -d ${shellQuote(path)} ] && ${whole ? 'false' : 'true'}; then echo 'scp: ${path}: not a regular file' >&2; exit 1; fi; if [ ! -e ${shellQuote(path)} ]; then echo ${shellQuote(`scp: ${path}: No such file or directory`)} >&2; exit 1; fi; `;
  const { text, code } = yield* runOn(self, host, kind + command, '', ssh);
  if (code !== 0) throw new Failure('', code === 255 ? 255 : 1);
  return text;
}

/** Prints a line for each copied file. */
function* printCopied(self: Process, whole: boolean, name: string, text: string): Co<void> {
  const all = whole ? (unpackArchive(text) ?? []).filter(({ kind }) => kind === 'file') : [{ name, content: text }];
  for (const { name: path, content } of all) {
    const size = utf8Length(content);
    const right = `100% ${String(size).padStart(4)}   ${(size / 1.3 / 1024).toFixed(1).padStart(5)}KB/s   00:00    `;
    const room = (self.stdout.terminal?.size.cols ?? 80) - right.length - 1;
    yield* self.print(`${nameOf(path).padEnd(Math.max(1, room))}${right}\n`);
  }
}

/** Copies files between hosts, over ssh. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'r p q P= o=', {
    // No key is needed, and files always pass through this host in the same way.
    inert: 'i= C O 3 4',
  });
  const ssh = [
    ...options.values('P').map((port) => `-p${port}`),
    ...options.values('o').map((setting) => `-o${setting}`),
  ];
  const words = options.operands;
  if (words.length < 2) throw new Failure('usage: scp [-rq] source ... target');
  const target = hostPathOf(words.pop() ?? '');
  const whole = options.has('r');
  for (const word of words) {
    const source = hostPathOf(word);
    const name = nameOf(source.path);
    let text: string;
    try {
      text = yield* fetch(self, source, whole, ssh);
    } catch (error) {
      if (error instanceof Failure && error.message === '') return error.status;
      throw error;
    }
    const to = shellQuote(target.path);

    // An archive has the modes and times already.
    const stat = `stat -Lc ' && chmod %a "$t" && touch -d @%Y "$t"' ${shellQuote(source.path)}`;
    let attributes = options.has('p') && !whole ? (yield* runOn(self, source.host, stat, '', ssh)).text : '';
    // Even without -p, a new file gets the mode of its source.
    const mode = source.host === undefined && !whole ? self.disk.stat(self.resolve(source.path)).mode & 0o755 : 0o644;
    if (mode !== 0o644) attributes ||= ` && { [ -z "$new" ] || chmod ${mode.toString(8)} "$t"; }`;
    const probe = mode === 0o644 ? '' : '[ -e "$t" ] || new=1; ';
    const command = whole
      ? `mkdir -p ${to} && tar -xf - -C ${to}`
      : `t=${to}; [ -d "$t" ] && t="$t/"${shellQuote(name)}; ${probe}cat > "$t"`;
    const { code } = yield* runOn(self, target.host, command + attributes, text, ssh);
    if (code !== 0) return code === 255 ? 255 : 1;
    if (self.stdout.terminal && !options.has('q')) yield* printCopied(self, whole, name, text);
  }
  return 0;
});
