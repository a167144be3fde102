import { describe, expect, it } from 'vitest';
import { trialThreads } from '../../../src/bin/trial-threads.ts';
import { rehearse, type Progress, type RehearsalInput, type Threads } from '../../../src/rehearsal/index.ts';

const stackOf = (replicas: number): RehearsalInput => ({
  name: 'shop',
  stack: {
    files: [
      {
        name: 'shop.yml',
        text: `services:\n  web:\n    image: nginx\n    deploy: { replicas: ${replicas}, update_config: { parallelism: 0 } }\n`,
      },
    ],
  },
  assumptions: { hosts: 1, managers: 1 },
  skipFixes: true,
});

describe('the trials of a rehearsal', () => {
  it('begin after the changes are reported, and are counted', async () => {
    const events: (string | Progress)[] = [];
    const start = (): never => {
      events.push('a thread, which is not worth it');
      throw new Error('no thread');
    };
    await rehearse(
      {
        ...stackOf(1),
        onChanges: (changes) => events.push(`${changes[0]?.service} ${changes[0]?.change}`),
        onProgress: (progress) => events.push(progress),
      },
      { cores: 8, start },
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

  it('give the same report in threads, even if one of these fails', async () => {
    const ranInThread: string[] = [];
    let started = 0;
    const start: Threads['start'] = () => {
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
    const inThreads = await rehearse(stackOf(30), { cores: 2, start });
    expect(ranInThread.sort()).toEqual(['exits', 'node swarm-manager', 'registry', 'silent']);
    expect(inThreads).toEqual(await rehearse(stackOf(30)));
  });
});
