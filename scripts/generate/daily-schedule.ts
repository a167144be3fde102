import { writeFileSync } from 'node:fs';
import { dailyIncident, difficultyOn, scheduleStart } from '../../src/features/on-call/model/daily.ts';
import { difficulties, generatorVersion, mixtures, type IncidentId } from '../../src/features/on-call/model/id.ts';
import { planIncident } from '../../src/features/on-call/model/plan.ts';

/*
 * Chooses the seeds of the daily incidents. A released schedule must not change, so run this only for a new version of
 * the generator. The schedule is a ring, whose end must also go with its beginning.
 */

const length = 53 * 7;
/** No cause occurs twice within this many days. */
const gap = 21;

const causesOf = (id: IncidentId): string[] => planIncident(id).causes.map((cause) => cause.id);

const candidates = difficulties.flatMap((difficulty) =>
  Array.from({ length: mixtures - 1000 }, (_, i) => {
    const id = { version: generatorVersion, difficulty, seed: 1000 + i };
    return { ...id, causes: causesOf(id) };
  }),
);
const earlier = Array.from({ length: gap }, (_, i) => causesOf(dailyIncident(scheduleStart - gap + i)));
const chosen = new Map<number, (typeof candidates)[number]>();
const open = Array.from({ length }, (_, day) => day);

// A day for which no seed fits takes one from a neighbor, which then chooses again.
for (let turn = 0; open.length > 0; turn++) {
  if (turn > 100 * length) throw new Error('There are too few causes for a schedule.');
  const day = open.shift()!;
  const near = [...chosen].filter(([other]) => Math.min(Math.abs(day - other), length - Math.abs(day - other)) <= gap);
  const taken = new Set(near.flatMap(([, { causes }]) => causes));
  const past = new Set(earlier.slice(day).flat());
  const seeds = new Set([...chosen.values()].map(({ seed }) => seed));
  const possible = candidates.filter(
    ({ difficulty, seed, causes }) =>
      difficulty === difficultyOn(scheduleStart + day) && !seeds.has(seed) && !causes.some((each) => past.has(each)),
  );
  const fitting = possible.filter(({ causes }) => !causes.some((each) => taken.has(each)));
  const options = fitting.length > 0 ? fitting : possible.filter(({ causes }) => causes.length === 1);
  const choice = options[(turn * 7919) % options.length]!;
  chosen.set(day, choice);
  for (const [other, { causes }] of near)
    if (causes.some((each) => choice.causes.includes(each))) {
      chosen.delete(other);
      open.push(other);
    }
}

const schedule = Array.from({ length }, (_, day) => chosen.get(day)!.seed);
writeFileSync('src/features/on-call/model/daily-schedule.json', `${JSON.stringify(schedule)}\n`);
