// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { lessonIds } from '../../../scripts/test/subjects.ts';
import { createLab, type LabHeader } from '../../../src/lab/index.ts';
import * as library from '../../../src/library/index.ts';
import { startImportedSwarm } from '../../../src/twin/start.ts';
import { topics } from '../../../src/why/topics.ts';
import { eventWords, questionWords, termWords } from '../../../src/why/words/index.ts';
import { commandCases } from './cases/commands.ts';
import { nodeCases } from './cases/nodes.ts';
import { play } from './cases/play.ts';
import { requestCases } from './cases/requests.ts';
import { serviceCases } from './cases/services.ts';
import { update, web } from './cases/steps.ts';
import { taskCases } from './cases/tasks.ts';
import { checked } from './checks.ts';
import { outcomesIn } from './outcomes.ts';

const cases = { ...commandCases, ...nodeCases, ...requestCases, ...serviceCases, ...taskCases };

it.each(Object.entries(cases))('explains %s', async (_, [steps, subject, says, blamed]) => {
  const { lab, seqs, question } = await play(steps, subject);
  const explanation = await checked(lab, question);
  const sets = explanation.blamed.map((set) =>
    set
      .map((seq) => String(seqs.indexOf(seq)))
      .sort()
      .join('+'),
  );
  expect.soft(`${explanation.question} ${explanation.answer}`.replaceAll('`', '')).toMatch(says);
  expect(sets.sort().join(' ')).toBe(blamed);
});

it('explains an earlier visit by its own cause', async () => {
  const steps = [
    web('-p 80:80'),
    3,
    { type: 'visitors', port: 80 } as const,
    1,
    update('--force'),
    9,
    update('--replicas 0'),
    5,
  ];
  const { lab, question } = await play(steps, 'visit');
  const { id } = lab.view().visitors!.recent.find(({ failure }) => failure)!;
  expect((await checked(lab, { about: 'visit', id })).answer).toContain('forced');
  expect((await checked(lab, question)).answer).toContain('scaled from 1 to 0');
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
