import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Task } from '../../../../../src/emulator/swarm/index.ts';
import { Tables } from '../../../../../src/emulator/swarm/store/tables.ts';
import { Transaction } from '../../../../../src/emulator/swarm/store/transaction.ts';

interface Write {
  readonly id: string;
  readonly to: { readonly slot: number; readonly nodeId: string; readonly state: 'new' | 'pending' | 'running' } | null;
}

const write: fc.Arbitrary<Write> = fc.record({
  id: fc.constantFrom('a', 'b', 'c', 'd', 'e'),
  to: fc.option(
    fc.record({
      slot: fc.constantFrom(0, 1, 2),
      nodeId: fc.constantFrom('', 'n1', 'n2'),
      state: fc.constantFrom('new', 'pending', 'running'),
    }),
  ),
});

const taskOf = (id: string, to: NonNullable<Write['to']>): Task =>
  ({
    id,
    serviceId: to.slot === 2 ? 's2' : 's1',
    slot: to.slot,
    nodeId: to.nodeId,
    status: { state: to.state },
  }) as Task;

const ids = (tasks: Iterable<Task>): string[] => [...tasks].map(({ id }) => id).sort();

/** Compares every lookup with a search through all tasks. */
function expectSound(view: Pick<Transaction, 'all' | 'tasksOf' | 'tasksOn' | 'tasksAt' | 'tasksIn'>): void {
  const all = view.all('task');
  const among = (belongs: (task: Task) => boolean): string[] => ids(all.filter(belongs));
  for (const id of ['s1', 's2']) expect(ids(view.tasksOf(id))).toEqual(among((task) => task.serviceId === id));
  for (const id of ['n1', 'n2']) expect(ids(view.tasksOn(id))).toEqual(among((task) => task.nodeId === id));
  for (const state of ['new', 'pending'] as const)
    expect(ids(view.tasksIn(state))).toEqual(among((task) => task.status.state === state));
  for (const place of all)
    expect(ids(view.tasksAt(place))).toEqual(
      among(
        (task) =>
          task.serviceId === place.serviceId &&
          task.slot === place.slot &&
          (place.slot > 0 || task.nodeId === place.nodeId),
      ),
    );
}

test('every index of tasks agrees with the list of all tasks, before and after a commit', async () => {
  await fc.assert(
    fc.property(fc.array(fc.array(write, { maxLength: 6 }), { maxLength: 6 }), (rounds) => {
      const tables = new Tables();
      const committed = (): Transaction => new Transaction(tables, 0, 0);
      for (const [index, writes] of rounds.entries()) {
        const tx = new Transaction(tables, index + 1, index);
        const before = ids(committed().all('task'));
        for (const { id, to } of writes) {
          if (!to) tx.remove('task', id);
          else if (tx.get('task', id)) tx.update('task', { ...(tx.get('task', id) as Task), ...taskOf(id, to) });
          else tx.create('task', taskOf(id, to));
          expectSound(tx);
        }
        expect(ids(committed().all('task'))).toEqual(before);
        const seen = tx.all('task');
        const { changes } = tx;
        for (const change of changes) tables.set(change.kind, (change.after ?? change.before)?.id ?? '', change.after);
        expect(ids(committed().all('task'))).toEqual(ids(seen));
        expectSound(committed());
      }
    }),
  );
});
