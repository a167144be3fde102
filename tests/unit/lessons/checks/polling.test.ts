import { expect, it } from 'vitest';
import type { Probe, View } from '../../../../src/lab/index.ts';
import { quiet } from '../../../../src/lessons/checks/definitions/combinations.ts';
import { met, stateless, type Predicate } from '../../../../src/lessons/checks/predicate.ts';
import { polled } from '../../../../src/lessons/checks/shared/polling.ts';

const probe: Probe = { type: 'command', host: 'one', command: 'curl -f two' };
const plain = stateless('plain', () => met);
const unmet = { met: false };
const view = { clock: { now: 0 }, terminals: {} } as View;

function pollingBeside(other: Predicate) {
  const command = { ...plain, ...polled(probe) };
  const polling = command.createPolling([command, other], view, () => undefined);
  polling.update(view, [unmet, unmet]);
  return polling;
}

it('keeps a command waiting while a listed check is unmet', () => {
  expect(pollingBeside(plain).due()).toEqual([]);
});

it("runs a command while a quiet check is unmet, since the learner can't see that one, and again once it holds", () => {
  const polling = pollingBeside(quiet(plain));
  polling.due()[0]!.resolve([{ exit: 0 }]);
  expect(polling.isFresh).toBe(true);
  polling.update(view, [met, met]);
  expect([polling.isFresh, polling.due().length]).toEqual([false, 1]);
});

it("doesn't trust a file that was read before the last other check came to hold", () => {
  const file = { ...plain, ...polled({ type: 'file', host: 'one', path: '/dump' }) };
  const polling = file.createPolling([file, plain], view, () => undefined);
  polling.due()[0]!.resolve([{ text: 'orders' }]);
  polling.update(view, [met, unmet]);
  expect(polling.isFresh).toBe(true);
  polling.update(view, [met, met]);
  expect([polling.isFresh, polling.due().length]).toEqual([false, 1]);
});
