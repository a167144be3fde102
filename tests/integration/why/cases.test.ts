// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { lessonIds } from '../../../scripts/test/subjects.ts';
import { second } from '../../../src/emulator/sim/index.ts';
import { advanceTo, createLab, headerOf, topologyOf, type LabHeader, type View } from '../../../src/lab/index.ts';
import type { WhyQuestion } from '../../../src/lab/why/types.ts';
import * as library from '../../../src/library/index.ts';
import { startImportedSwarm } from '../../../src/twin/start.ts';
import { topics } from '../../../src/why/topics.ts';
import { eventWords, questionWords, termWords } from '../../../src/why/words/index.ts';
import { commandCases } from './cases/commands.ts';
import { nodeCases } from './cases/nodes.ts';
import { requestCases } from './cases/requests.ts';
import { serviceCases } from './cases/services.ts';
import { taskCases } from './cases/tasks.ts';
import { checked } from './checks.ts';
import { outcomesIn } from './outcomes.ts';

const cases = { ...commandCases, ...nodeCases, ...requestCases, ...serviceCases, ...taskCases };

function questionFor(subject: string, { swarm, requests }: View, command: number): WhyQuestion {
  if (subject === 'command') return { about: subject, id: command };
  if (subject === 'request') return { about: subject, id: requests.at(-1)!.id };
  if (subject === 'visit') return { about: subject };
  if (subject === 'first task') return { about: 'task', id: Object.keys(swarm!.tasks)[0]! };
  const updated = Object.values(swarm?.services ?? {}).find(({ name }) => subject === `update ${name}`);
  return updated ? { about: 'update', id: updated.id } : { about: 'name', name: subject };
}

it.each(Object.entries(cases))('explains %s', async (_, [steps, subject, says, blamed]) => {
  const lab = createLab(headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'why'), { publishes: false });
  const wait = (seconds: number) => advanceTo(lab, lab.now + seconds * second);
  let command = 0;
  lab.output.subscribe((message) => {
    if (message.type === 'command') command = message.id;
  });
  const seqs: number[] = [];
  for (const [n, step] of steps.entries()) {
    if (typeof step === 'string') {
      const [, host = 'manager', line] = /^(?:(\w+)# )?(.*)/.exec(step)!;
      lab.input({ type: 'terminal.open', terminal: `t${n}`, host: `swarm-${host}`, cols: 200, rows: 40 });
      await wait(0.5);
      lab.input({ type: 'terminal.input', terminal: `t${n}`, data: `${line}\r` });
    } else if (typeof step === 'object') lab.input(step);
    await wait(typeof step === 'number' ? step : typeof step === 'string' ? 2 : 0);
    seqs.push(lab.script().lines.length - 1);
  }
  const explanation = await checked(lab, questionFor(subject, lab.view(), command));
  const sets = explanation.blamed.map((set) =>
    set
      .map((seq) => String(seqs.indexOf(seq)))
      .sort()
      .join('+'),
  );
  expect.soft(`${explanation.question} ${explanation.answer}`.replaceAll('`', '')).toMatch(says);
  expect(sets.sort().join(' ')).toBe(blamed);
});

it('explains an imported swarm without inventing its history', { tags: 'slow' }, async () => {
  const lab = createLab(JSON.parse(readFileSync('tests/unit/twin/stored-0.1.0.json', 'utf8')) as LabHeader);
  await startImportedSwarm(lab);
  const questions = outcomesIn(lab.view()).map(({ question }) => question);
  for (const kind of ['node', 'service', 'task']) {
    const { blamed, answer } = await checked(
      lab,
      questions.find(({ about }) => about === kind)!,
    );
    expect(blamed).toEqual([]);
    if (kind === 'task') expect(answer).toContain('imported');
  }
});

it('only links to lessons that exist', () => {
  expect(lessonIds()).toEqual(expect.arrayContaining(Object.values(topics).map(({ lesson }) => lesson)));
});

it('uses the same facts in both languages', () => {
  const namesIn = (text: string): Set<string> => new Set(text.match(/(?<=\{)\w+/g));
  const details = Object.values(eventWords).flatMap(({ detail }) => detail ?? []);
  for (const { en, ko } of [
    ...Object.values({ ...eventWords, ...termWords }),
    ...Object.values(questionWords),
    ...details,
  ])
    expect(namesIn(ko), en).toEqual(namesIn(en));
});

it('answers in the library, and rejects what the lab does not have', async () => {
  const lab = library.createLab();
  await lab.run('docker service create --name web nginx');
  const digest = lab.digest();
  const [id = ''] = Object.keys(lab.view().swarm.tasks);
  expect(await lab.why(id.slice(0, 8))).toEqual(await lab.why('web.1'));
  expect((await lab.why('web', { language: 'ko' })).question).toBe('`web`은 왜 1/1인가요?');
  await expect(lab.why('webb')).rejects.toThrow('Did you mean "web"?');
  for (const name of ['', 'web.2', 'constructor']) await expect(lab.why(name)).rejects.toThrow("There's no service");
  await expect(lab.why(1 as never)).rejects.toThrow(TypeError);
  await expect(lab.why('web', { language: 'de' as never })).rejects.toThrow(TypeError);
  expect(lab.digest()).toBe(digest);
  await lab.reset();
  await expect(lab.why('web')).rejects.toThrow("There's no service");
});
