import { withoutSettingWarnings } from '../../src/emulator/text/limits.ts';
import type { Answer as Replayed } from '../../src/bin/shared/transcript.ts';
import { readAnswer } from './comparer/answer.ts';
import type { Answer, Block } from './comparer/block.ts';
import { sameLine, sameMoment } from './comparer/ages.ts';
import { outcomeDifferences } from './comparer/outcome.ts';
import { situations, type AnsweredStep } from './comparer/scenario.ts';
import { readTable } from './comparer/tables.ts';
import { mask, type Names } from './comparer/values.ts';

/*
 * Compares the emulator's answers with those of a real swarm, step by step. A step matches exactly when it ends the same
 * way after about the same time, and prints the same lines in the same order, once values that no two swarms share
 * (IDs, keys, dates, the choice among equal nodes) are masked. It matches loosely when it differs only in what a real
 * swarm leaves to chance, which the rules in `comparer/` recognize.
 */

export interface Verdict {
  step: AnsweredStep;
  exact: boolean;
  loose: boolean;
  /** The differences, unless the step is loose: lines of the recording with -, of the emulator with +. */
  difference: string[];
}

/**
 * Compares the commands and waits of a recording with the emulator's answers. Durations are ignored in a `mesh`
 * recording, which is made in User-mode Linux, where programs start about ten times slower, and if `durations` is false.
 */
export function compareTranscript(
  recorded: { steps: readonly AnsweredStep[]; mesh?: boolean; durations?: boolean },
  answers: readonly Replayed[],
): Verdict[] {
  const ours = new Map(answers.map((answer) => [answer.i, answer]));
  const situation = situations(recorded.steps);
  const names = commonNames(recorded.steps, answers);
  return recorded.steps.filter(isCompared).map((step) => {
    const answer = ours.get(step.i);
    const base = {
      command: step.cmd ?? '',
      interrupted: step.exit !== 0 || step.ctrl_c_after !== undefined || step.cut_short === true,
      situation: situation.get(step.i)!,
      terminal: step.tty === true,
    };
    const read = (side: 0 | 1, text = ''): Answer =>
      readAnswer(text, { ...base, mask: (part, isId) => mask(part, names[side], isId) });
    const pairs = (['stdout', 'stderr'] as const).map(
      (key) => [read(0, step[key]), read(1, withoutSettingWarnings(answer?.[key] ?? ''))] as const,
    );
    const outcome = outcomeDifferences(step, answer, recorded.durations ?? recorded.mesh !== true);
    const sameOutcome = outcome.length === 0;
    const exact = sameOutcome && pairs.every(([theirs, own]) => sameLines(theirs.lines, own.lines));
    const loose = exact || (sameOutcome && pairs.every(([theirs, own]) => sameBlocks(theirs.blocks, own.blocks)));
    return { step, exact, loose, difference: loose ? [] : [...outcome, ...pairs.flatMap(differing)] };
  });
}

const isCompared = ({ kind }: AnsweredStep): boolean => kind === 'cmd' || kind === 'until';

/** For both sides, the names of the IDs that tables show, where both have an object of this name. */
function commonNames(...sides: (readonly { stdout?: string }[])[]): [Names, Names] {
  const [theirs, own] = sides.map((steps) => {
    const names = new Map<string, string>();
    for (const { stdout = '' } of steps) {
      const table = readTable(stdout);
      const name = table?.header.findIndex((title) => /^(NAME|HOSTNAME)$/.test(title)) ?? -1;
      if (!table || name < 0 || !/^(ID|NETWORK ID)$/.test(table.header[0]!)) continue;
      const node = table.header.indexOf('NODE');
      for (const row of table.rows) {
        // Tasks of global services are named after the ID of their node.
        const [id, owner] = node < 0 ? [row[0]!, row[name]!] : [/\.([0-9a-z]{25})$/.exec(row[name]!)?.[1], row[node]!];
        if (id) names.set(id.slice(0, 12), owner);
      }
    }
    return names;
  }) as [Map<string, string>, Map<string, string>];
  const within = (names: Names, others: Names): Names => {
    const known = new Set(others.values());
    return new Map([...names].filter(([, name]) => known.has(name)));
  };
  return [within(theirs, own), within(own, theirs)];
}

const sameLines = (a: readonly string[], b: readonly string[], same = sameLine): boolean =>
  a.length === b.length && a.every((line, i) => same(line, b[i]!));
const samePart = (a: readonly string[], b: readonly string[]): boolean => sameLines(a, b, sameMoment);

function sameBlocks(a: readonly Block[], b: readonly Block[]): boolean {
  const [one, other] = [a, b].map((blocks) => blocks.filter(({ parts }) => parts.some((part) => part.length > 0))) as [
    Block[],
    Block[],
  ];
  return one.length === other.length && one.every((block, i) => sameBlock(block, other[i]!));
}

function sameBlock(a: Block, b: Block): boolean {
  if (!a.free || !b.free) return samePart(a.parts.flat(), b.parts.flat());
  return a.parts.length === b.parts.length && pairUp(a.parts, b.parts, samePart);
}

/**
 * Whether each item has a partner of its own among the others. Since similarity of ages is not transitive, this
 * searches for augmenting paths.
 */
function pairUp<T>(items: readonly T[], others: readonly T[], same: (a: T, b: T) => boolean): boolean {
  const taken = new Map<number, number>();
  const place = (item: number, tried: Set<number>): boolean =>
    others.some((other, n) => {
      if (tried.has(n) || !same(items[item]!, other)) return false;
      tried.add(n);
      if (taken.has(n) && !place(taken.get(n)!, tried)) return false;
      taken.set(n, item);
      return true;
    });
  return items.every((_, i) => place(i, new Set()));
}

function differing([theirs, own]: readonly [Answer, Answer]): string[] {
  const [a, b] = [theirs, own].map(({ blocks }) => blocks.flatMap(({ parts }) => parts.flat())) as [string[], string[]];
  const only = (lines: string[], others: string[], sign: string): string[] => {
    const left = [...others];
    return lines.flatMap((line) => {
      const found = left.findIndex((other) => sameMoment(line, other));
      if (found >= 0) left.splice(found, 1);
      return found >= 0 ? [] : [`${sign} ${line}`];
    });
  };
  const lines = [...only(a, b, '-'), ...only(b, a, '+')];
  if (lines.length > 0 || sameBlocks(theirs.blocks, own.blocks)) return lines;
  return ['the order:', ...a.map((line) => `- ${line}`), ...b.map((line) => `+ ${line}`)];
}
