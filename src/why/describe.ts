import type { Chain, ChainEvent, Facts } from '../lab/why/types.ts';
import { fill, type Language, type Text } from '../i18n/text.ts';
import { shellWord } from '../shell/shell-word.ts';
import { answerOf } from './answer.ts';
import { sentence, wordsFor } from './sentence.ts';
import { topics, type Topic } from './topics.ts';
import type { Explanation } from './types.ts';
import { eventWords, joined, otherWords, questionWords, tableWords } from './words/index.ts';
import { partWords } from './words/parts.ts';

const maxCommands = 3;

function topicOf({ kind }: ChainEvent): Topic | undefined {
  const { topic } = eventWords[kind];
  return topic && topics[topic];
}

function commandsFor(event: ChainEvent, { manager, isLeaderless, gone = [] }: Chain): Explanation['commands'] {
  const { onManager = [], onHost = [] } = topicOf(event) ?? {};
  const words = Object.fromEntries(
    Object.entries(event.facts).flatMap(([name, fact]) =>
      typeof fact === 'string' && !gone.includes(fact) ? [[name, shellWord(fact)]] : [],
    ),
  );
  const on = (host: string | undefined, templates: readonly string[]) =>
    templates.flatMap((template) =>
      host && !gone.includes(host) && [...template.matchAll(/\{(\w+)\}/g)].every(([, name]) => name! in words)
        ? { host, line: fill(template, words, 'en') }
        : [],
    );
  return [...on(manager, isLeaderless ? [] : onManager), ...on(event.host, onHost)];
}

/** Two ports or two ends of one firewall problem would make a long sentence that says one thing twice. */
const isMirrored = (a: ChainEvent, b: ChainEvent): boolean => a.kind === 'firewall.policy' && b.kind === a.kind;

/** What the part of Swarm that acts in an event is, if it needs explaining. */
const partOf = ({ kind }: ChainEvent): Text | undefined => partWords[/\*\*(\w+)/.exec(eventWords[kind].en)?.[1] ?? ''];

/** Puts a chain of events into words. */
export function describe(chain: Chain, language: Language): Explanation {
  const { question, events, mainLine, table, blamed, secondRoot = -1 } = chain;
  const say = (template: Text, facts: Facts): string => sentence(template, facts, language);
  const answer = answerOf(chain);
  const tell = ({ kind, facts }: ChainEvent): string =>
    say({ ...eventWords[kind], [language]: eventWords[kind][language].replaceAll('**', '') }, facts);
  const root = mainLine.map((index) => events[index]!).findLast(({ kind }) => eventWords[kind].rank);
  const second = events[secondRoot];
  const told = answer.map((event) => {
    const hasSecond =
      event === root &&
      second &&
      eventWords[second.kind].rank &&
      tell(second) !== tell(event) &&
      !isMirrored(event, second);
    const text = hasSecond ? joined[language](tell(event), tell(second)) : tell(event);
    return event.role === 'suspect' ? fill(otherWords.suspect[language], { sentence: text }, language) : text;
  });
  const isChange = ({ kind }: ChainEvent): number => Number(eventWords[kind].rank === 'change');
  const byRelevance = [
    ...answer.toSorted((a, b) => isChange(a) - isChange(b)),
    ...mainLine.map((index) => events[index]!),
    ...events.filter(({ role }) => role !== 'context'),
  ];
  const commands = new Map(
    byRelevance.flatMap((event) => commandsFor(event, chain)).map((each) => [`${each.host} ${each.line}`, each]),
  );
  const { lesson } =
    answer.map(topicOf).find((topic) => topic?.isCentral) ?? byRelevance.map(topicOf).find(Boolean) ?? {};
  const [title = '', ...columns] = table ? tableWords[table.kind][language] : [];
  const rows = table?.rows.map((row) => ({ ...row, cells: row.cells.map((cell) => String(wordsFor(cell, language))) }));
  const parts = events.map(partOf);
  return {
    question: say(questionWords[question.kind], question.facts),
    answer: told.join(' '),
    events: events.map((event, i) => {
      const words = eventWords[event.kind];
      const newPart = parts.indexOf(parts[i]) === i ? parts[i] : undefined;
      const detail = [newPart, words.detail].flatMap((each) => (each ? say(each, event.facts) : [])).join(' ');
      return {
        ...event,
        text: say(words, event.facts),
        ...(detail && { detail }),
      };
    }),
    ...(rows && { table: { title, columns: columns.slice(0, rows[0]?.cells.length), rows } }),
    blamed,
    commands: [...commands.values()].slice(0, maxCommands),
    ...(lesson && { lesson }),
  };
}
