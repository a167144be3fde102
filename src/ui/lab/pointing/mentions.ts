import { columnsOf, isHeader } from '../../../lessons/model/table.ts';
import { dockerCommandsIn, invocationsIn } from '../../../shell/invocations.ts';
import type { Directory, Entry } from './directory.ts';
import { namedThing } from './named-thing.ts';
import { words, wordsIn, type Output } from './output.ts';
import { slotTask } from './slot-task.ts';

/** A thing's name or ID in a line, with its offsets. */
export interface Mention extends Entry {
  readonly start: number;
  readonly end: number;
}

/** The lab's side of reading a text. */
export interface Knowledge {
  readonly directory: Directory;
  /** Whether an ID only counts beside its name, because telling whose it is could answer a question. */
  readonly isDiscreet: boolean;
}

/** A table's row that begins with an ID. */
const rowWithId = /^(?:[a-z\d]{12}|[a-z\d]{25}|[a-f\d]{64})\s/;

/** The host whose engine a command line asks. Undefined if that could be any. */
function askedHost({ command, host }: Output, { view }: Directory): string | undefined {
  const invocations = invocationsIn(command);
  const isRemote = invocations.some(({ program, docker }) => program === 'ssh' || docker?.has('-H', '--context'));
  if (!isRemote) return view.hosts[host ?? '']?.name;
  const said = wordsIn(command);
  const hosts = Object.values(view.hosts).filter(({ name, address }) => said.includes(name) || said.includes(address));
  return hosts.length === 1 ? hosts[0]!.name : undefined;
}

/** By its own ID, or that at the end of a container's name or a log's prefix: `web.3.ID`. */
function byId(word: string, directory: Directory): Entry | undefined {
  const id = word.slice(word.lastIndexOf('.') + 1);
  const entry = directory.withId(id);
  if (id !== word)
    return entry?.thing.kind === 'task' && entry.name.startsWith(`${word.split('.')[0]}.`) ? entry : undefined;
  // A short word or number could begin an ID by chance.
  return id.length >= 12 || (/\d/.test(id) && /[a-z]/.test(id)) ? entry : undefined;
}

/** The things that one of an output's lines names, from left to right. */
export function mentionsIn(output: Output, at: number, { directory, isDiscreet }: Knowledge): Mention[] {
  const { lines, isCommand = false, kind: likelyKind } = output;
  const line = lines[at] ?? '';
  const identified = wordsIn(line).flatMap((word) => byId(word, directory) ?? []);
  // The row's task or container is gone, and its name may be another's by now.
  const isOutdated = rowWithId.test(line) && /^\w*\d/.test(line) && !directory.withId(wordsIn(line)[0]!);

  const bySlot = (word: string): Entry | undefined => {
    const known = identified.find(({ thing, name }) => thing.kind === 'task' && name === word);
    if (known || isOutdated) return known;
    const task = slotTask(word, output, at, directory);
    return task && directory.withId(task.id);
  };
  const byName = (word: string, start: number): Entry | undefined => {
    const entries = directory.named(word).filter(({ thing }) => !isOutdated || thing.kind !== 'container');
    const [before, after] = [line.slice(0, start), line.slice(start + word.length)];
    if (entries.length === 0 || directory.isImage(word + (/^:[\w.-]+/.exec(after)?.[0] ?? ' '))) return undefined;
    const columns = columnsOf(lines.findLast((each, i) => i < at && isHeader(each)) ?? '');
    const heading = columns.find(({ from }) => from === start)?.name;
    const [dockers, host] = [dockerCommandsIn(output.command), askedHost(output, directory)];
    return namedThing(word, entries, { before, after, heading, dockers, isCommand, host, identified, likelyKind });
  };
  const resolve = (word: string, start: number): Entry | undefined => {
    const entry = byId(word, directory);
    if (entry) return isDiscreet && !word.includes('.') && !line.includes(entry.name) ? undefined : entry;
    if (directory.tasksNamed(word).length > 0) return bySlot(word);
    return word.startsWith('tasks.') ? byName(word.slice(6), start + 6) : byName(word, start);
  };
  return [...line.matchAll(words)].flatMap(({ 0: word, index: start }) => {
    const entry = resolve(word, start);
    return entry ? { ...entry, start, end: start + word.length } : [];
  });
}

/** What a whole line is about: the thing that it begins with, or the first one in a table's row. */
export function subjectOf({ lines, isCommand }: Output, at: number, [first]: readonly Mention[]): Mention | undefined {
  const lead = lines[at]?.slice(0, first?.start) ?? '';
  return !isCommand && /^[\s\\_]*$|^\S.* {2}$/.test(lead) ? first : undefined;
}
