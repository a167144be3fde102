import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { apply, diff } from '../../../src/lab/view/patch.ts';

const tree = fc.jsonValue({ maxDepth: 4 }).filter((value) => JSON.stringify(value) !== undefined);

describe('diff and apply', () => {
  it('turn any value into any other', async () => {
    await fc.assert(
      fc.property(tree, tree, (before, after) => {
        expect(apply<unknown>(before, diff(before, after))).toEqual(after);
      }),
    );
  });

  it('treat names that objects inherit as data', () => {
    const after = { valueOf: '', constructor: { name: 'x' } };
    expect(apply<unknown>({}, diff({}, after))).toEqual(after);
    expect(diff({ toString: 1 }, {})).toEqual([{ path: ['toString'] }]);
  });

  it('treat a key named __proto__ as data', () => {
    for (const text of ['{"__proto__":null}', '{"labels":{"__proto__":{"a":1}}}']) {
      const [before, after] = [{ labels: {} }, JSON.parse(text) as unknown];
      expect(JSON.stringify(apply<unknown>(before, diff(before, after)))).toBe(text);
    }
  });

  it('give any number of patches', { tags: 'slow' }, () => {
    const tasks = Object.fromEntries(Array.from({ length: 200_000 }, (_, i) => [`task${String(i)}`, i]));
    expect(diff({ tasks: {} }, { tasks })).toHaveLength(200_000);
  });

  it('give no patches without a change', async () => {
    await fc.assert(
      fc.property(tree, (value) => {
        expect(diff(value, structuredClone(value))).toEqual([]);
      }),
    );
  });

  it('give the smallest part that changed', () => {
    const before = { swarm: { tasks: { a: { state: 'ready' }, b: { state: 'running' } } } };
    const after = { swarm: { tasks: { a: { state: 'running' }, b: { state: 'running' } } } };
    expect(diff(before, after)).toEqual([{ path: ['swarm', 'tasks', 'a', 'state'], value: 'running' }]);
  });

  it('share unchanged parts', () => {
    const before = { hosts: { a: { on: true } }, swarm: { leader: 'x' } };
    const after = apply(before, [{ path: ['swarm', 'leader'], value: 'y' }]);
    expect(after.hosts).toBe(before.hosts);
    expect(after.swarm.leader).toBe('y');
  });

  it('remove what became undefined', () => {
    expect(diff({ swarm: { leader: 'x' } }, { swarm: { leader: undefined } })).toEqual([{ path: ['swarm', 'leader'] }]);
    expect(apply({ swarm: { leader: 'x' } }, [{ path: ['swarm', 'leader'] }])).toEqual({ swarm: {} });
  });
});
