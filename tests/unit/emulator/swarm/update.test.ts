import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { UpdateConfig } from '../../../../src/emulator/api/index.ts';
import { second } from '../../../../src/emulator/sim/index.ts';
import { Cluster } from './cluster.ts';

const formed = (count: number, config: Partial<UpdateConfig> = {}, rollback: Partial<UpdateConfig> = {}): Cluster => {
  const lab = new Cluster(3);
  lab.form();
  lab.create('web', {
    Mode: { Replicated: { Replicas: count } },
    UpdateConfig: { Parallelism: 1, MaxFailureRatio: 0, ...config },
    RollbackConfig: { Parallelism: 1, MaxFailureRatio: 0, ...rollback },
  });
  lab.settle('web', count);
  return lab;
};

const state = (lab: Cluster): string | undefined => lab.service('web').updateStatus?.state;
const images = (lab: Cluster): (string | undefined)[] => lab.live('web').map(({ spec }) => spec.ContainerSpec?.Image);

describe('a rolling update', () => {
  it('replaces the tasks one after another, and monitors the last one for five seconds', () => {
    const lab = formed(3);
    lab.image('web', 'nginx:2');
    lab.until(() => state(lab) === 'updating');
    expect(lab.service('web').updateStatus).toMatchObject({ message: 'update in progress', completedAt: undefined });
    const last = lab.until(() => images(lab).every((image) => image === 'nginx:2') && lab.running('web').length === 3);
    expect(last).toBeGreaterThan(1.5 * second);
    const watched = lab.until(() => state(lab) === 'completed');
    expect(watched).toBeGreaterThan(4.9 * second);
    expect(watched).toBeLessThan(5.2 * second);
    expect(lab.service('web').updateStatus?.message).toBe('update completed');
    expect(lab.service('web').previousSpec?.TaskTemplate.ContainerSpec?.Image).toBe('nginx');
    expect(lab.tasks('web').filter(({ status }) => status.state === 'shutdown').length).toBe(3);
  });

  it('updates all slots at once with parallelism 0', () => {
    const lab = formed(4, { Parallelism: 0 });
    lab.image('web', 'nginx:2');
    const took = lab.until(() => images(lab).every((image) => image === 'nginx:2') && lab.running('web').length === 4);
    expect(took).toBeLessThan(3 * second);
  });

  it('waits after each batch, also after the last', () => {
    const lab = formed(2, { Delay: 3e9 });
    lab.image('web', 'nginx:2');
    lab.until(() => images(lab).every((image) => image === 'nginx:2') && lab.running('web').length === 2);
    const rest = lab.until(() => state(lab) === 'completed');
    expect(rest).toBeGreaterThan(7.9 * second);
    expect(rest).toBeLessThan(8.3 * second);
  });

  it('starts the new task before it stops the old one with start-first', () => {
    const lab = formed(1, { Order: 'start-first' });
    lab.image('web', 'nginx:2');
    lab.until(() => lab.running('web').length === 2);
    lab.until(() => lab.running('web').length === 1);
    expect(images(lab)).toEqual(['nginx:2']);
  });

  it('keeps the old task beside the new one while a start-first update is paused', () => {
    const lab = formed(2, { Order: 'start-first' });
    lab.image('web', 'missing');
    lab.until(() => state(lab) === 'paused');
    lab.pass(30 * second);
    expect(lab.running('web')).toHaveLength(2);
    expect(lab.live('web').length).toBeGreaterThan(2);
  });

  it('replaces no task for labels, replicas or update settings, and has no status then', () => {
    const lab = formed(2);
    const before = lab.tasks('web').map(({ id }) => id);
    lab.update('web', (spec) => ({ ...spec, Labels: { a: 'b' } }));
    lab.scale('web', 3);
    lab.settle('web', 3);
    expect(lab.tasks('web').map(({ id }) => id)).toEqual(expect.arrayContaining(before));
    expect(state(lab)).toBeUndefined();
  });

  it('keeps a task whose node meets a new constraint', () => {
    const lab = formed(3);
    const before = lab.tasks('web').map(({ id }) => id);
    lab.update('web', (spec) => ({
      ...spec,
      TaskTemplate: { ...spec.TaskTemplate, Placement: { Constraints: ['node.platform.os==linux'] } },
    }));
    lab.pass(10 * second);
    expect(lab.tasks('web').map(({ id }) => id)).toEqual(before);
  });

  it('pauses at the first failure, and does nothing until the next update', () => {
    const lab = formed(6);
    lab.image('web', 'crashy');
    lab.until(() => state(lab) === 'paused');
    const failed = lab.tasks('web').find(({ status }) => status.state === 'failed');
    expect(lab.service('web').updateStatus?.message).toBe(
      `update paused due to failure or early termination of task ${failed?.id ?? ''}`,
    );
    lab.pass(20 * second);
    expect(images(lab).filter((image) => image === 'nginx').length).toBeGreaterThan(0);
    lab.image('web', 'nginx:2');
    lab.until(() => state(lab) === 'completed');
    expect(images(lab)).toEqual(Array.from({ length: 6 }, () => 'nginx:2'));
  });

  it('that has paused is resumed by an update without changes, and pauses again', () => {
    const lab = formed(9);
    lab.image('web', 'crashy');
    lab.until(() => state(lab) === 'paused');
    lab.pass(6 * second);
    const { message } = lab.service('web').updateStatus ?? {};
    const old = (): number => images(lab).filter((image) => image === 'nginx').length;
    const left = old();
    lab.update('web', (spec) => spec);
    expect(state(lab)).toBeUndefined();
    lab.until(() => state(lab) === 'updating', second);
    lab.until(() => state(lab) === 'paused');
    expect(old()).toBeLessThan(left);
    expect(lab.service('web').updateStatus?.message).toMatch(
      /^update paused due to failure or early termination of task/,
    );
    expect(lab.service('web').updateStatus?.message).not.toBe(message);
  });

  it('notices a failure during the last slots only after these have been updated', () => {
    const lab = new Cluster(3);
    lab.form();
    const UpdateConfig = { Parallelism: 1, MaxFailureRatio: 0, Monitor: 60e9 };
    lab.create('web', { Mode: { Replicated: { Replicas: 2 } }, UpdateConfig }, 'stubborn');
    lab.settle('web', 2);
    lab.image('web', 'crashy');
    const failed = lab.until(() => lab.tasks('web').some(({ status }) => status.state === 'failed'));
    expect(failed).toBeLessThan(14 * second);
    expect(state(lab)).toBe('updating');
    // The second task takes its 10 s to stop, and is replaced before the updater notices the failure.
    const noticed = lab.until(() => state(lab) === 'paused');
    expect(noticed).toBeGreaterThan(8 * second);
    expect(images(lab)).toEqual(['crashy', 'crashy']);
    const [first] = lab.tasks('web').filter(({ spec }) => spec.ContainerSpec?.Image === 'crashy');
    expect(lab.service('web').updateStatus?.message).toContain(first?.id);
  });

  it('rolls back if configured so', () => {
    const lab = formed(3, { FailureAction: 'rollback' });
    lab.image('web', 'crashy');
    const noticed = lab.until(() => state(lab) === 'rollback_started');
    expect(noticed).toBeGreaterThan(2 * second);
    expect(noticed).toBeLessThan(7 * second);
    lab.until(() => state(lab) === 'rollback_completed');
    expect(lab.service('web').updateStatus?.message).toBe('rollback completed');
    expect(images(lab)).toEqual(['nginx', 'nginx', 'nginx']);
    expect(lab.service('web').previousSpec).toBeUndefined();
  });

  it('creates no task on a node that went down before its turn', () => {
    const lab = new Cluster(3);
    lab.form();
    lab.create('web', { Mode: { Global: {} }, UpdateConfig: { Parallelism: 1, Delay: 30e9, MaxFailureRatio: 0 } });
    lab.settle('web', 3);
    lab.image('web', 'nginx:2');
    lab.until(() => images(lab).includes('nginx:2'));
    const lost = lab.machines
      .filter(({ member }) =>
        lab.live('web').some((task) => task.nodeId === member.nodeId && task.spec.ContainerSpec?.Image === 'nginx'),
      )
      .at(-1);
    if (!lost) throw new Error('every task is new');
    lost.plug.powered = false;
    lost.member.stop();
    lab.until(() => state(lab) === 'completed', 180 * second);
    expect(lab.live('web').map(({ nodeId }) => nodeId)).not.toContain(lost.member.nodeId);
    expect(images(lab)).toEqual(['nginx:2', 'nginx:2']);
  });

  it('ignores failures with `continue`', () => {
    const lab = formed(2, { FailureAction: 'continue' });
    lab.image('web', 'crashy');
    lab.until(() => state(lab) === 'completed');
    expect(images(lab).every((image) => image === 'crashy')).toBe(true);
  });

  it('pauses exactly when more of its tasks fail than the ratio allows', async () => {
    const chosen = fc.record({
      replicas: fc.integer({ min: 1, max: 6 }),
      parallelism: fc.nat(3),
      ratio: fc.constantFrom(0, 0.2, 0.5, 1),
      failures: fc.nat(6),
    });
    await fc.assert(
      fc.property(chosen, ({ replicas, parallelism, ratio, failures }) => {
        const lab = formed(replicas, { Parallelism: parallelism, MaxFailureRatio: ratio, Monitor: 30e9 });
        const old = new Set(lab.tasks('web').map(({ id }) => id));
        const slots = new Set<number>();
        lab.image('web', 'nginx:2');
        lab.until(() => {
          // The first new task of a slot is the update's; later ones replace it.
          for (const { executor } of lab.machines)
            for (const { task, end } of executor.running.values())
              if (!old.has(task.id) && !slots.has(task.slot) && slots.add(task.slot).size <= failures) end(1);
          return state(lab) === 'paused' || state(lab) === 'completed';
        }, 180 * second);
        expect(state(lab)).toBe(Math.min(failures, replicas) / replicas > ratio ? 'paused' : 'completed');
      }),
      { numRuns: 40, seed: 20261221 },
    );
  });

  it('can be rolled back by a user, and forth again', () => {
    const lab = formed(2);
    const rollback = (): void => {
      const { id, meta, spec } = lab.service('web');
      lab.do(lab.control.updateService(id, meta.version, spec, { rollback: 'previous' }));
    };
    const { id } = lab.service('web');
    expect(rollback).toThrow(`service ${id} does not have a previous spec`);
    lab.image('web', 'nginx:2');
    lab.until(() => state(lab) === 'completed');
    rollback();
    expect(lab.service('web').updateStatus).toMatchObject({
      state: 'rollback_started',
      message: 'manually requested rollback',
    });
    lab.until(() => state(lab) === 'rollback_completed');
    expect(images(lab)).toEqual(['nginx', 'nginx']);
    rollback();
    lab.until(() => state(lab) === 'rollback_completed');
    expect(images(lab)).toEqual(['nginx:2', 'nginx:2']);
  });
});
