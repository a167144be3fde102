import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { AppFiles } from '../../../../src/features/on-call/model/app-files.ts';
import { generateIncident, incidentFrom } from '../../../../src/features/on-call/model/generate.ts';
import { difficulties, type IncidentId } from '../../../../src/features/on-call/model/id.ts';
import type { Incident } from '../../../../src/features/on-call/model/incident.ts';
import { namesOf } from '../../../../src/features/on-call/model/names.ts';
import { canCombine, inRequestOrder, planIncident } from '../../../../src/features/on-call/model/plan.ts';
import { isHeader } from '../../../../src/lab/index.ts';
import { headerFor } from '../../../../src/lessons/model/starts.ts';
import type { Text } from '../../../../src/i18n/text.ts';
import { effectOf } from '../../../../src/shell/command-effect.ts';
import { allCauses, appsFor, catalogue, chosenCase } from '../../../integration/on-call/cases.ts';

const ids: IncidentId[] = difficulties.flatMap((difficulty) =>
  Array.from({ length: 300 }, (_, i) => ({ version: 2, difficulty, seed: i + 1 })),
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

test.each([
  [1, 'a6c11dd28ff48696'],
  [2, 'f434c42f1b9cdc8b'],
])('version %i still generates the incidents that links and hand-in files name', (version, fingerprint) => {
  const hash = createHash('sha256');
  for (const { lesson } of ids.map((id) => generateIncident({ ...id, version })))
    hash.update(JSON.stringify([lesson.id, lesson.start, lesson.own, lesson.setup, lesson.steps[0]!.setup]));
  // If this fails, add a version of the generator instead of changing the value: see src/features/on-call/model/versions.ts.
  expect(hash.digest('hex').slice(0, 16)).toBe(fingerprint);
});

test('an unknown version is refused', () => {
  expect(() => generateIncident({ version: 99, difficulty: 'easy', seed: 1 })).toThrow('no version 99');
});

test('every file in causes/ is listed once, under its own name, with a lesson that exists', () => {
  const files = readdirSync('src/features/on-call/model/causes').filter((name) => name !== 'index.ts');
  expect(allCauses.map(({ id }) => `${id}.ts`).toSorted()).toEqual(files.toSorted());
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

test.each(['medium', 'hard'])('at least half of the %s incidents are partial failures', (difficulty) => {
  const all = plans.filter((_, i) => ids[i]!.difficulty === difficulty);
  const partial = all.filter(({ app, causes }) =>
    causes.every((cause) => cause.details(app).symptom.extent === 'some'),
  );
  expect(partial.length / all.length).toBeGreaterThanOrEqual(0.5);
});

test('the question about the cause offers the right answers among four wrong ones', () => {
  for (const { faults, suspects } of ids.slice(-20).map((id) => generateIncident(id))) {
    const offered = suspects.map(({ cause }) => cause);
    expect(offered).toEqual(expect.arrayContaining(faults.map(({ cause }) => cause)));
    expect(new Set(offered).size).toBe(faults.length + 4);
  }
  expect(generateIncident({ version: 1, difficulty: 'hard', seed: 1 }).suspects).toEqual([]);
});

test("the edits of causes that go together don't get in each other's way", () => {
  for (const [i, a] of catalogue.causes.entries())
    for (const b of catalogue.causes.slice(i + 1).filter((other) => canCombine(a, other)))
      for (const app of appsFor([a, b])) {
        const files = new AppFiles(app, namesOf(app, 'swarm-worker1'));
        const details = inRequestOrder([a, b]).map((cause) => cause.details(app));
        const edits = [...details.map(({ before }) => before), ...details.map(({ inject }) => inject)].flatMap(
          (change) => change?.edits ?? [],
        );
        expect(() => edits.forEach((edit) => files.edit(edit)), `${a.id} + ${b.id}`).not.toThrow();
      }
});

test('the review counts every known repair as a change', () => {
  const overlooked = eachCause.filter(({ incident }) =>
    incident.faults[0].repairs.some(({ commands }) => commands.every(({ line }) => effectOf(line) === 'looked')),
  );
  expect(overlooked.map(({ name }) => name)).toEqual([]);
});

test("the question doesn't offer a wrong answer that is partly true", () => {
  const moved = eachCause.filter(({ name }) => name.startsWith('empty-database'));
  const offered = moved.flatMap(({ incident }) => incident.suspects.map(({ cause }) => cause));
  expect(offered).toContain('empty-database');
  expect(offered).not.toContain('removed-node-label');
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
