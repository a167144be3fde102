import { describe, expect, test } from 'vitest';
import { course } from '../../../src/course/built-in.ts';
import { holds, isAbout } from '../../../src/course/prove/prove-experiments.ts';
import { engineFor } from '../../../src/emulator/api/releases.ts';
import { drift } from '../../conformance/course/check.ts';
import { nameOf, scriptOf } from '../../conformance/experiments/generate.ts';
import { trials } from '../../conformance/experiments/plan.ts';
import { readRecording } from '../../conformance/experiments/recordings.ts';
import { resultsOf } from '../../conformance/experiments/results.ts';

// The guides' figures only show what the lessons do.
const experiments = course.experiments.filter(({ lesson }) => course.lessons.some(({ id }) => id === lesson));

test("every lesson's experiment has combinations for the real swarm", () => {
  expect(Object.keys(trials).toSorted()).toEqual(experiments.map(({ id }) => id).toSorted());
});

for (const spec of experiments)
  describe(spec.id, { tags: spec.lesson }, () => {
    for (const trial of trials[spec.id] ?? [])
      test(`on a real swarm, ${trial.options.join(', ')} has the expected results`, () => {
        const name = nameOf(spec, trial);
        const recordIt = `Record it, as root: npm run record:experiments -- ${name}`;
        const recording = readRecording(name);
        if (!recording) throw new Error(recordIt);
        const script = { ...scriptOf(spec, trial), engine: engineFor(recording.engine) };
        expect(drift(script, recording), `The experiment has changed. ${recordIt}`).toBeUndefined();

        const setup = recording.steps.filter((_, i) => script.entries[i]!.step === undefined);
        expect(setup.filter(({ exit = 0, met = true }) => exit !== 0 || !met)).toEqual([]);
        // A pipe hides its first command's failure.
        expect(recording.steps.filter(({ stderr = '' }) => stderr.includes(': not found'))).toEqual([]);

        const results = resultsOf(spec, trial, recording.steps);
        const claims = spec.claims.filter((claim) => isAbout(claim, spec, trial.options) && results.has(claim.result));
        expect(claims).not.toEqual([]);
        const broken = claims
          .map(({ result, expected }) => ({ result, expected, real: results.get(result)! }))
          .filter(({ expected, real }) => !holds(expected, real));
        expect(broken).toEqual([]);
      });
  });
