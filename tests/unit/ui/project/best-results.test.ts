import { expect, test } from 'vitest';
import { BestResults } from '../../../../src/ui/project/best-results.ts';
import { SafeStore } from '../../../../src/ui/storage/safe-store.ts';
import type { KeyValueStore } from '../../../../src/client/storage/backend.ts';

const storeOf = (values: Pick<KeyValueStore, 'get' | 'set'>): SafeStore => new SafeStore(values as KeyValueStore);

test('only a better result replaces the best, which the next visit still has', () => {
  const store = storeOf(new Map<string, string>());
  const best = new BestResults('shop', 'step', store);
  best.add({ fire: 12, server: 5 });
  best.add({ fire: 20, server: 0 });
  expect(new BestResults('shop', 'step', store).all).toEqual({ fire: 12, server: 0 });
  expect(new BestResults('shop', 'other', store).all).toEqual({});
});

test('without storage, the page still knows the best', () => {
  const refuse = (): never => {
    throw new Error('blocked');
  };
  const best = new BestResults('shop', 'step', storeOf({ get: refuse, set: refuse }));
  best.add({ fire: 12 });
  expect(best.add({ fire: 20 })).toEqual({ fire: 12 });
});
