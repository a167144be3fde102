import type { Input } from '../../lab/index.ts';
import { second } from '../../lab/time.ts';
import { goalOf } from '../../lessons/checks/definitions/combinations.ts';
import {
  isWait,
  type Combination,
  type CombinationRun,
  type ExperimentEvent,
  type ExperimentSpec,
} from '../../lessons/experiments/types.ts';
import { fullBuilder } from '../../lessons/formats/full-builder.ts';
import { shownLine } from '../../lessons/model/actions.ts';
import type { ExperimentNode } from '../../lessons/model/document.ts';
import { placeName } from '../../lessons/model/places.ts';
import { fill, type Locale } from '../words/index.ts';
import { experimentWords } from '../words/sections/experiment.ts';
import type { ShownAction, ShownExperiment } from './shown-experiment.ts';

/* Puts an experiment into words, while the site is built. */

interface Line extends Omit<ShownAction, 'pieces'> {
  readonly text: string;
}

export function describeExperiment(
  spec: ExperimentSpec,
  node: ExperimentNode,
  runs: readonly CombinationRun[],
  locale: Locale,
): ShownExperiment {
  const { title, question, answer } = node;
  const { diagram, focus, length, combinations } = spec;
  const lines = combinations.map((each, i) => linesOf(each, runs[i]!, spec, locale));
  const isCommon = commonTo(lines.map((each) => each.flatMap(({ text }) => keysOf(text))));
  const isCommonLine = commonTo(lines.map((each) => each.map(({ text }) => text)));
  return {
    ...{ title, question, answer, diagram, focus, length },
    choices: spec.choices.map(({ id, options }) => {
      const { text, options: labels } = node.choices.find((each) => each.id === id)!;
      const labelOf = (option: string): string => labels.find((each) => each.id === option)?.text ?? option;
      return { id, label: text, options: options.map((option) => ({ id: option, label: labelOf(option) })) };
    }),
    results: spec.results.map((id) => node.results.find((each) => each.id === id)!.text),
    combinations: combinations.map(({ options }, i) => ({
      options,
      results: runs[i]!.results,
      actions: lines[i]!.filter(({ text, isInFile }) => !(isInFile && isCommonLine(text))).map(({ text, ...line }) => ({
        ...line,
        pieces: line.isCommand ? piecesOf(text, isCommon) : isCommonLine(text) ? [text] : ['', text.trim()],
      })),
    })),
  };
}

/** The events, after those actions of the set-up that depend on a choice. */
function linesOf(combination: Combination, run: CombinationRun, spec: ExperimentSpec, locale: Locale): Line[] {
  const isCommon = commonTo(spec.combinations.map(({ setup }) => setup.map((each) => JSON.stringify(each))));
  const firstHost = combination.start.hosts[0]!.name;
  return [
    ...combination.setup.flatMap((each) =>
      isCommon(JSON.stringify(each)) ? [] : lineOf(each.action, firstHost, locale),
    ),
    ...combination.events.flatMap(({ action }, i) => {
      const { after, error } = run.events[i]!;
      return lineOf(action, firstHost, locale).map((line) => ({ ...line, after, ...(error && { error }) }));
    }),
  ];
}

function lineOf(action: ExperimentEvent, firstHost: string, locale: Locale): Line[] {
  const w = experimentWords[locale].actions;
  const note = (text: string | undefined): Line[] => (text === undefined ? [] : [{ text, isCommand: false }]);
  if (typeof action === 'string') return [{ text: shownLine(action), isCommand: true }];
  if (isWait(action)) return note(fill(w.wait, { n: action.wait / second }));
  if ('until' in action)
    return note(fill(w.until, { what: goalOf(fullBuilder().check(action.until))[locale].replaceAll('`', '') }));
  if (!('line' in action)) {
    const saved = action.type === 'file.write' ? action.content.split('\n').filter((each) => each.trim()) : [];
    return [
      ...note(inputText(action, locale)),
      ...saved.map((text): Line => ({ text, isCommand: false, isInFile: true })),
    ];
  }
  const { line, host = firstHost } = action;
  return [{ text: shownLine(line), isCommand: true, ...(host !== firstHost && { host: placeName(host)[locale] }) }];
}

function inputText(input: Input, locale: Locale): string | undefined {
  const w = experimentWords[locale].actions;
  const ends = 'between' in input ? { a: input.between[0], b: input.between[1] } : {};
  const say = (text: string, values = {}): string => fill(text, { ...ends, ...values }, locale);
  switch (input.type) {
    case 'power':
      return say(input.on ? w.powerOn : w.powerOff, input);
    case 'engine':
      return say(input.running ? w.engineStart : w.engineStop, input);
    case 'link':
      return say(input.cut ? w.cut : w.restore);
    case 'link.quality':
      return say(w.quality);
    case 'disk':
      return say(input.full ? w.diskFull : w.diskFree, input);
    case 'clock':
      return say(w.clock, input);
    case 'registry':
      return input.reachable ? w.registryUp : w.registryDown;
    case 'file.write':
      return say(w.file, input);
    case 'request':
      return say(w.open, input);
    case 'visitors':
      if (input.port === undefined) return w.noVisitors;
      return say(input.hosts ? w.visitorsOf : w.visitors, { port: String(input.port), hosts: input.hosts?.join(', ') });
    default:
      return undefined;
  }
}

const commonTo =
  (lists: readonly (readonly string[])[]) =>
  (item: string): boolean =>
    lists.every((list) => list.includes(item));

const wordsOf = (text: string): string[] => text.split(/(?<=\s)(?=\S)/);

/** What a word is compared by. A flag's value only counts together with that flag. */
const keysOf = (text: string): string[] =>
  wordsOf(text).map((word, i, all) => {
    const isValue = all[i - 1]?.startsWith('-') && !word.startsWith('-') && i < all.length - 1;
    return (isValue ? all[i - 1]! + word : word).trim();
  });

function piecesOf(text: string, isCommon: (key: string) => boolean): string[] {
  const keys = keysOf(text);
  const pieces = [''];
  for (const [i, word] of wordsOf(text).entries()) {
    if (isCommon(keys[i]!) !== (pieces.length % 2 === 1)) pieces.push('');
    pieces.push(pieces.pop()! + word);
  }
  return pieces;
}
