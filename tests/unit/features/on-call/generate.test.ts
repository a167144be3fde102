import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { generateIncident, incidentFrom } from '../../../../src/features/on-call/model/generate.ts';
import { difficulties, type IncidentId } from '../../../../src/features/on-call/model/id.ts';
import type { Incident } from '../../../../src/features/on-call/model/incident.ts';
import { canCombine, planIncident } from '../../../../src/features/on-call/model/plan.ts';
import { isHeader } from '../../../../src/lab/index.ts';
import { headerFor } from '../../../../src/lessons/model/starts.ts';
import type { Text } from '../../../../src/lessons/model/text.ts';
import { appsFor, catalogue, chosenCase } from '../../../on-call/cases.ts';

const ids: IncidentId[] = difficulties.flatMap((difficulty) =>
  Array.from({ length: 300 }, (_, i) => ({ version: 1, difficulty, seed: i + 1 })),
);
const plans = ids.map(planIncident);

const eachCause = catalogue.causes.flatMap((cause) =>
  appsFor([cause]).map((app) => {
    const { id, plan, name } = chosenCase([cause], app);
    return { name, incident: incidentFrom(id, plan) };
  }),
);

const textsOf = ({ title, report, briefing, faults, conditions }: Incident): Text[] => [
  ...[title, report.text, briefing, ...conditions],
  ...faults.flatMap((fault) => [
    ...[fault.title, fault.event, fault.explanation, fault.prevention, ...fault.hints],
    ...fault.diagnosis.map(({ purpose }) => purpose),
    ...fault.repairs.map(({ name }) => name),
  ]),
];

test('version 1 still generates the incidents that links and hand-in files name', () => {
  const hash = createHash('sha256');
  for (const { lesson } of ids.map(generateIncident))
    hash.update(JSON.stringify([lesson.id, lesson.start, lesson.own, lesson.setup, lesson.steps[0]!.setup]));
  // If this fails, add a version of the generator instead of changing the value: see src/features/on-call/model/versions.ts.
  expect(hash.digest('hex').slice(0, 16)).toBe('a6c11dd28ff48696');
});

test('an unknown version is refused', () => {
  expect(() => generateIncident({ version: 99, difficulty: 'easy', seed: 1 })).toThrow('no version 99');
});

test('every file in causes/ is listed once, under its own name, with a lesson that exists', () => {
  const files = readdirSync('src/features/on-call/model/causes').filter((name) => name !== 'index.ts');
  expect(catalogue.causes.map(({ id }) => `${id}.ts`).toSorted()).toEqual(files.toSorted());
  expect(catalogue.causes.filter(({ lesson }) => !existsSync(`content/${lesson}/lab.yaml`))).toEqual([]);
});

test('exclusions name causes or areas that exist', () => {
  const known = new Set(catalogue.causes.flatMap(({ id, area }) => [id, area]));
  const named = catalogue.causes.flatMap(({ excludes = [] }) => (excludes === 'all' ? [] : excludes));
  expect(named.filter((name) => !known.has(name))).toEqual([]);
});

test('seeds reach every application, cause and oddity', () => {
  expect(new Set(plans.map(({ app }) => app))).toEqual(new Set(catalogue.apps));
  expect(new Set(plans.flatMap(({ causes }) => causes))).toEqual(new Set(catalogue.causes));
  expect(new Set(plans.flatMap(({ oddities }) => oddities))).toEqual(new Set(catalogue.oddities));
});

test('easy incidents have one cause, and hard ones up to three that go together', () => {
  const counts = (difficulty: string): Set<number> =>
    new Set(plans.filter((_, i) => ids[i]!.difficulty === difficulty).map(({ causes }) => causes.length));
  expect(difficulties.map(counts)).toEqual([new Set([1]), new Set([1, 2]), new Set([1, 2, 3])]);
  const clashes = plans.filter(({ causes }) => causes.some((a) => causes.some((b) => a !== b && !canCombine(a, b))));
  expect(clashes).toEqual([]);
});

test('every text is in both languages, with its placeholders filled', () => {
  const flawed = eachCause
    .flatMap(({ incident }) => textsOf(incident))
    .filter(({ en, ko }) => en === '' || !/[가-힣]/.test(ko) || /[가-힣]/.test(en) || /(?<!\{)\{\w+[|}]/.test(en + ko));
  expect(flawed).toEqual([]);
});

test('what the learner is told names no service, worker or evidence', () => {
  const revealing = eachCause.filter(({ incident: { title, report, faults } }) =>
    [title.en, title.ko, report.text.en, report.text.ko].some(
      (text) => faults[0].evidence.test(text) || /swarm-worker|[a-z]_[a-z]/.test(text),
    ),
  );
  expect(revealing.map(({ name }) => name)).toEqual([]);
});

test("an incident's lab can be saved and shared", () => {
  expect(eachCause.filter(({ incident }) => !isHeader(headerFor(incident.lesson))).map(({ name }) => name)).toEqual([]);
});
