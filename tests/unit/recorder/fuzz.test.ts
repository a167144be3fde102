import { describe, expect, it } from 'vitest';
import { findMismatches, judge, type Mismatch } from '../../fuzz/real/judge.ts';
import { factsOf, type Facts } from '../../fuzz/real/state.ts';
import { randomScenario, translate } from '../../fuzz/real/translate.ts';
import { parseScenario } from '../../conformance/recorder/scenario.ts';

describe('random scenarios for the recorder', () => {
  it('are the same for the same number', async () => {
    expect(await randomScenario(3)).toEqual(await randomScenario(3));
    expect(await randomScenario(3)).not.toEqual(await randomScenario(4));
  });

  it.each([1, 3, 4, 5, 6])('%i runs commands only on hosts that are on, and ends every fault', async (number) => {
    const faults = new Set<string>();
    for (const step of parseScenario(translate(await randomScenario(number), 'test'), 'test').steps) {
      if (step.kind === 'cmd') expect(faults).not.toContain(step.host);
      if (step.kind !== 'machine' && step.kind !== 'link') continue;
      const target = step.kind === 'link' ? step.between.join(' ') : step.target;
      if (['powerdown', 'stop', 'cut'].includes(step.action)) faults.add(target);
      else faults.delete(target);
    }
    expect([...faults]).toEqual([]);
  });
});

describe('the facts of a settled swarm', () => {
  const state = (image: string, replicas: string, ...tasks: string[]): Facts => {
    const rows = ['node|a|Ready|Active|Leader', `service|web|${image}|replicated||${replicas}`];
    const stdout = [...rows, ...tasks.map((task, i) => `task|web.${i}|${image}|${task}`)].join('\n');
    return factsOf([{ i: 1, exit: 0, stdout }]);
  };
  const runningOn = (...nodes: string[]): Facts =>
    state('nginx:latest', '3/3', ...nodes.map((node, i) => `${node}|Running|Running ${i} seconds ago|`));

  it('say how tasks are spread, but not which node has which', () => {
    expect(runningOn('a', 'a', 'b')).toEqual(runningOn('b', 'a', 'b'));
    expect(runningOn('a', 'a', 'b')).not.toEqual(runningOn('a', 'a', 'a'));
  });

  it('count tasks that restart all the time, whatever their state', () => {
    const crashing = state('crashy:latest', '1/1', 'a|Running|Running 1 second ago|');
    expect(crashing).toEqual(state('crashy:latest', '0/1', 'b|Ready|Ready 2 seconds ago|'));
    expect(crashing).not.toEqual(state('crashy:latest', '0/1', 'a|Shutdown|Failed 1 minute ago|'));
  });
});

describe('the verdict', () => {
  const mismatch = (subject: string): Mismatch => ({ subject, real: 'x', emulated: new Set() });
  const verdictOf = async (...recordings: string[][]): Promise<string> =>
    (await judge((number) => Promise.resolve({ mismatches: recordings[number - 1]!.map(mismatch), busy: false }))).kind;

  it('accepts a fact that any seed shows', async () => {
    const real = new Map(Object.entries({ rare: '2', never: '9' }));
    const replay = (seed: number): Promise<Facts> => Promise.resolve(new Map([['rare', String(seed)]]));
    expect((await findMismatches(real, 3, replay)).map(({ subject }) => subject)).toEqual(['never']);
  });

  it('calls a difference true only if a second recording shows it too', async () => {
    expect(await verdictOf([])).toBe('same');
    expect(await verdictOf(['nodes'], [])).toBe('chance');
    expect(await verdictOf(['nodes'], ['errors'])).toBe('chance');
    expect(await verdictOf(['nodes'], ['errors', 'nodes'])).toBe('different');
  });

  it('leaves a difference open if the machine was busy', async () => {
    const { kind } = await judge(() => Promise.resolve({ mismatches: [mismatch('nodes')], busy: true }));
    expect(kind).toBe('unclear');
  });
});
