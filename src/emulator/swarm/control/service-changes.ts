import type { ServiceSpec, TaskSpec } from '../../api/index.ts';
import { isRespelled, spelledLike } from '../defaults.ts';
import { checkVersion, fail, nameTaken } from '../errors.ts';
import type { Service } from '../objects.ts';
import { same } from '../same.ts';
import { isJob, modeOf } from '../service.ts';
import type { Leader } from '../store/store.ts';
import type { Transaction } from '../store/transaction.ts';

/** Stores a new service, whose spec has already been checked. */
export function createService({ chance }: Leader, tx: Transaction, spec: ServiceSpec): Service {
  if (nameTaken(tx, 'service', spec.Name))
    fail('AlreadyExists', `name conflicts with an existing object: service ${spec.Name} already exists`);
  return tx.create('service', {
    id: chance.id('service', ''),
    spec,
    previousSpec: undefined,
    specVersion: 0,
    previousSpecVersion: 0,
    endpoint: undefined,
    updateStatus: undefined,
    jobStatus: isJob(spec) ? { iteration: 0, lastExecution: tx.now } : undefined,
  });
}

/**
 * Replaces a service's spec and keeps the old one for a rollback (models moby/swarmkit manager/controlapi
 * UpdateService).
 */
export function updateService(tx: Transaction, service: Service, version: number, spec: ServiceSpec): Service {
  if (spec.Name !== service.spec.Name) fail('Unimplemented', 'renaming services is not supported');
  if (modeOf(spec) !== modeOf(service.spec)) fail('Unimplemented', 'service mode change is not allowed');
  if (!spec.TaskTemplate.Networks && !same(spec.Networks, service.spec.Networks))
    fail('Unimplemented', 'networks must be migrated to TaskSpec before being changed');
  checkVersion(service, version);
  const current = service.uncertain ? adoptSpelling(tx, service, spec) : service;
  return tx.update('service', {
    ...current,
    spec,
    previousSpec: current.spec,
    previousSpecVersion: service.specVersion,
    specVersion: service.meta.version,
    updateStatus: undefined,
    jobStatus: nextRun(tx, service),
  });
}

/**
 * Where the import had to guess how the original spells a default, assumes that it is spelled as in the next spec. The same
 * stack file then restarts nothing.
 */
function adoptSpelling(tx: Transaction, service: Service, { TaskTemplate: next }: ServiceSpec): Service {
  const { spec, uncertain = [] } = service;
  const adopted = uncertain.filter((field) => isRespelled(spec.TaskTemplate, next, field));
  if (adopted.length === 0) return service;
  const respell = (old: TaskSpec): TaskSpec =>
    adopted.reduce((each, field) => (isRespelled(each, next, field) ? spelledLike(each, next, field) : each), old);
  for (const task of tx.tasksOf(service.id)) tx.update('task', { ...task, spec: respell(task.spec) });
  return {
    ...service,
    spec: { ...spec, TaskTemplate: respell(spec.TaskTemplate) },
    uncertain: uncertain.filter((field) => !adopted.includes(field)),
  };
}

/** Exchanges the present spec and the previous one. */
export function rollBack(tx: Transaction, service: Service, version: number): Service {
  const { previousSpec } = service;
  if (!previousSpec) return fail('FailedPrecondition', `service ${service.id} does not have a previous spec`);
  checkVersion(service, version);
  return tx.update('service', {
    ...service,
    spec: previousSpec,
    specVersion: service.previousSpecVersion,
    previousSpec: service.spec,
    previousSpecVersion: service.specVersion,
    updateStatus: {
      state: 'rollback_started',
      message: 'manually requested rollback',
      startedAt: tx.now,
      completedAt: undefined,
    },
    jobStatus: nextRun(tx, service),
  });
}

/** Every update or rollback of a job starts a new run. */
const nextRun = (tx: Transaction, { jobStatus }: Service): Service['jobStatus'] =>
  jobStatus && { iteration: jobStatus.iteration + 1, lastExecution: tx.now };
