import { expect, onTestFinished, test, vi } from 'vitest';
import { headerOf, topologyOf, type FromLab, type ToLab } from '../../../src/lab/index.ts';
import { LabSession } from '../../../src/lab/run/session.ts';

test('a worker creates the lab in its name ahead of time, and shows it when a message asks for it', async () => {
  const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'seed');
  const sent: FromLab[][] = [];
  const scope = {
    name: JSON.stringify({ header }),
    postMessage: (messages: FromLab[]) => sent.push(messages),
    onmessage: (_: { data: ToLab }): void => undefined,
  };
  const create = vi.spyOn(LabSession.prototype, 'create');
  vi.stubGlobal('self', scope);
  onTestFinished(() => {
    vi.unstubAllGlobals();
    create.mockRestore();
  });
  await import('../../../src/lab/worker/worker.ts');
  await expect.poll(() => create.mock.calls).toEqual([[header]]);
  expect(sent).toEqual([]);

  scope.onmessage({ data: { type: 'create', header, run: 7, rate: 0 } });
  await expect.poll(() => sent[0]).toMatchObject([{ type: 'ready', run: 7 }, { type: 'view' }, { type: 'clock' }]);
  expect(create).toHaveBeenCalledTimes(1);
});
