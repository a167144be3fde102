import { strftime } from '../../text/strftime.ts';
import { notEmulated, ShellError } from '../flow.ts';
import { openTarget, write } from '../io.ts';
import { readFlags } from './flags.ts';
import type { Builtin } from './table.ts';

/** `history`: lists the commands that were typed, removes some, or exchanges them with the history file. */
export const history: Builtin = function* (sh, args, io) {
  const {
    flags,
    operands: [count],
  } = yield* readFlags('history', args, 'cd:anrw');
  const { lines, times, unsaved } = sh.history;
  const format = sh.vars.get('HISTTIMEFORMAT');
  if (flags.size === 0) {
    if (!/^\d*$/.test(count ?? '')) throw new ShellError(`${count}: numeric argument required`);
    for (let i = Math.max(0, lines.length - Number(count ?? Infinity)); i < lines.length; i++)
      yield* write(io, 1, `${String(i + 1).padStart(5)}  ${strftime(format ?? '', times[i]!)}${lines[i]!}\n`);
    return 0;
  }
  if (count !== undefined) throw notEmulated('naming a file');
  if (flags.has('c')) sh.history.remove(0, Infinity);
  const position = flags.get('d');
  if (position !== undefined) {
    if (position.includes('-')) throw notEmulated(`-d ${position}`);
    if (lines[Number(position) - 1] === undefined) throw new ShellError(`${position}: history position out of range`);
    sh.history.remove(Number(position) - 1, 1);
  }
  if (flags.has('r')) sh.history.file = '';
  if (flags.has('r') || flags.has('n')) sh.readHistory();
  if (flags.has('a') || flags.has('w')) {
    const entries = lines.map((line, i) => `${format === undefined ? '' : strftime('#%s\n', times[i]!)}${line}\n`);
    const text = entries.slice(flags.has('a') ? lines.length - unsaved : 0).join('');
    const file = yield* openTarget(sh, sh.historyFile, flags.has('a') ? 'a' : 'w');
    yield* file.write(text);
    file.close();
    sh.history.file = (flags.has('a') ? sh.history.file : '') + text;
    sh.history.unsaved = 0;
  }
  return 0;
};
