// @module-tag slow
import { describe, expect, it } from 'vitest';
import { trialThreads } from '../../../../src/features/rehearsal/cli/trial-threads.ts';
import { deploy } from '../../../../src/features/rehearsal/model/deploy.ts';
import {
  rehearse,
  runTrial,
  type Progress,
  type RehearsalInput,
  type TrialThreads,
} from '../../../../src/features/rehearsal/model/index.ts';
import { RehearsalSetup } from '../../../../src/features/rehearsal/model/setup.ts';
import { trialsOf } from '../../../../src/features/rehearsal/model/trials/plan.ts';
import { runAll } from '../../../../src/features/rehearsal/model/trials/runner.ts';
import { oneHost, stackOf } from './stacks.ts';

const input: RehearsalInput = {
  name: 'shop',
  stack: stackOf('services: { web: { image: nginx } }'),
  skipFixes: true,
  ...oneHost,
};

describe('the trials of a rehearsal', () => {
  it('begin after the changes are reported, and are counted', async () => {
    const events: (string | Progress)[] = [];
    const start = (): never => {
      events.push('a thread, which is not worth it');
      throw new Error('no thread');
    };
    await rehearse(
      {
        ...input,
        onChanges: (changes) => events.push(`${changes[0]?.service} ${changes[0]?.change}`),
        onProgress: (progress) => events.push(progress),
      },
      { count: 8, start },
    );
    expect(events).toEqual([
      'web made',
      ...['release', 'exits', 'silent', 'node swarm-manager', 'registry'].map((trial, done) => ({
        trial,
        done,
        total: 5,
      })),
    ]);
  });

  it('give the same results in threads, even if one of these fails', async () => {
    const ranInThread: string[] = [];
    let started = 0;
    const start: TrialThreads['start'] = () => {
      if (started++ > 0) return { run: () => Promise.reject(new Error('out of memory')), stop: () => undefined };
      const thread = trialThreads.start();
      return {
        ...thread,
        run: async (trial) => {
          const result = await thread.run(trial);
          ranInThread.push(trial.name);
          return result;
        },
      };
    };
    const deployment = await deploy(new RehearsalSetup(input));
    const trials = trialsOf(deployment.start!, [{ name: 'swarm-manager', leader: true, runs: 1 }]).filter(({ name }) =>
      /^(exits|node)/.test(name),
    );
    const results = await runAll(trials, () => undefined, { count: 2, start });
    expect(results).toEqual(await Promise.all(trials.map(runTrial)));
    expect(ranInThread).toEqual(['exits']);
  });
});
