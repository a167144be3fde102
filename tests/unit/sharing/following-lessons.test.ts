import { describe, expect, test } from 'vitest';
import { lessons } from '../../../src/course/loaders.ts';
import { createLab, type Input } from '../../../src/lab/index.ts';
import { swarmKeysOf } from '../../../src/lab/rules/swarm-keys.ts';
import { headerOf, topologyOf } from '../../../src/lab/script/header.ts';
import { terminalOf } from '../../../src/lab/script/tabs.ts';
import type { Action, Lesson } from '../../../src/lessons/model/schema.ts';
import { ownValuesInLab } from '../../../src/sharing/private/index.ts';
import { readLesson } from '../../support/content.ts';

const header = headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'seed');

const joinToken = swarmKeysOf(header.seed, ['swarm-manager'])[0]!;

const linesOf = (actions: readonly Action[]): string[] =>
  actions
    .flatMap((action) => (typeof action === 'string' ? action : 'line' in action ? action.line : []))
    .map((line) => line.replace(/\{\w+-token\}/, joinToken));

/** What is asked about after these lines were typed, on a page that has the lesson without its tests. */
function asked(lesson: Lesson, typed: readonly string[]): string[] {
  const steps = lesson.steps.map((step) => ({ ...step, alternatives: [], nearMisses: [], expects: [], blocks: [] }));
  const lines = typed.map((line, seq) => {
    const input: Input = { type: 'terminal.input', terminal: terminalOf('swarm-manager'), data: `${line}\r` };
    return { at: seq, seq, input };
  });
  return ownValuesInLab({ header, lines }, { ...lesson, steps }).map(({ value }) => value);
}

/** Its solutions, and every command that its text shows. */
const commandsOf = ({ steps }: Lesson): string[] =>
  steps.flatMap(({ solution, blocks = [] }) => [
    ...linesOf(solution),
    ...blocks.flat().flatMap((block) => ('command' in block ? block.command.line : [])),
  ]);

/** Each makes one typo in every word of five or more letters, in turn. */
const typos: readonly ((word: string) => string)[] = [
  (word) => word[0]! + word[2]! + word[1]! + word.slice(3),
  (word) => word.slice(0, 3) + word.slice(4),
  (word) => `${word.slice(0, 3)}j${word.slice(3)}`,
  (word) => `${word.slice(0, 4)}jk\x7f\x7f${word.slice(4)}`,
];

const mistyped = (line: string): string[] =>
  [...line.matchAll(/(?<=^| |--)[a-z]{5,}(?= |$)/g)].flatMap(({ 0: word, index }) =>
    typos.map((typo) => line.slice(0, index) + typo(word) + line.slice(index + word.length)),
  );

/** With other names for all the services that the commands create. */
function renamed(lines: readonly string[]): string[] {
  const names = new Set(lines.flatMap((line) => /service create.* --name (\w+)/.exec(line)?.[1] ?? []));
  return lines.map((line) =>
    line.replace(/(?<= )\w+(?=[ =]|$)/g, (word) => (names.has(word) ? `quince-${word}` : word)),
  );
}

test.each(Object.keys(lessons))('following %s brings no question', async (id) => {
  const lesson = await readLesson(id);
  expect(asked(lesson, commandsOf(lesson))).toEqual([]);
});

describe.each(['first-swarm', 'service-modes', 'rolling-updates', 'overlay-networks', 'placement', 'secrets'])(
  '%s',
  (id) => {
    test('near misses, typos and names of one’s own bring no question', async () => {
      const lesson = await readLesson(id);
      const solutions = linesOf(lesson.steps.flatMap(({ solution }) => solution));
      const misses = linesOf(
        lesson.steps.flatMap(({ nearMisses = [] }) => nearMisses.flatMap(({ actions }) => actions)),
      );
      expect(asked(lesson, [...solutions, ...misses])).toEqual([]);
      expect(asked(lesson, solutions.flatMap(mistyped))).toEqual([]);
      expect(asked(lesson, renamed(solutions))).toEqual([]);
    });
  },
);

test('a password of one’s own brings one question, however often it is used', async () => {
  const lesson = await readLesson('secrets');
  const commands = [...commandsOf(lesson), 'mysql -uwordpress -p1q2w3e4r', 'docker run -e DB_PASSWORD=1q2w3e4r nginx'];
  const own = commands.map((line) => line.replaceAll('1q2w3e4r', 'sunflower'));
  expect(asked(lesson, own)).toEqual(['sunflower']);
});

test.each(['password', 'secret', 'root', 'docker'])(
  '%s is one’s own password, although the lesson has the word',
  async (word) =>
    expect(asked(await readLesson('secrets'), [`docker run -e DB_PASSWORD=${word} nginx`])).toEqual([word]),
);

test("a real swarm's join token brings a question, and the lab's doesn't", async () => {
  const real = 'SWMTKN-1-3pu6hszjas19xyp7ghgosyx9k8atbfcr8p2is99znpy26u2lkl-1awxwuwd3z9j1z3puu7rcgdbx';
  const tokens = [real, createLab(header).view().swarm!.managerToken];
  const typed = tokens.map((token) => `docker swarm join --token ${token} 192.168.99.100:2377`);
  expect(asked(await readLesson('first-swarm'), typed)).toEqual([real]);
});
