import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { folderBeside } from '../../../src/features/rehearsal/cli/disk-files.ts';
import {
  rehearse,
  type Rehearsal,
  type ServiceChange,
  type Stack,
} from '../../../src/features/rehearsal/model/index.ts';
import type { Unknown } from '../../../src/features/rehearsal/model/types.ts';

/* Compares a rehearsal with what `docker stack deploy` did on a real swarm. README.md describes the cases. */

/** What became of one service on the real swarm. */
interface RealService {
  /** `same` or `updated`; any other word for a service that was created or removed. */
  readonly spec: string;
  /** Tasks that ran before, those of them that still run, and tasks that were created. */
  readonly ran: number;
  readonly kept: number;
  readonly new: number;
  /** The REPLICAS column afterwards. */
  readonly ls?: string | null;
  readonly upd?: string | null;
}

interface Real {
  readonly exit: number;
  readonly services: Readonly<Record<string, RealService>>;
}

/** How the rehearsal learns what is running: from `swarm.json`, or by deploying `old.yml` first. */
export type Mode = 'swarm' | 'before';

export interface Comparison {
  readonly result: 'right' | 'unknowable' | 'wrong';
  /** What differs, and why the rehearsal says that it can't know. */
  readonly details: readonly string[];
}

/** The names of the cases in a folder. */
export const casesIn = (folder: string): string[] =>
  readdirSync(folder).filter((name) => existsSync(join(folder, name, 'real.json')));

/** Rehearses the deployment of a case. By default, the stack has the name of the case's folder. */
export function rehearseCase(
  folder: string,
  name: string,
  mode: Mode,
  stack = name,
  file = 'new.yml',
): Promise<Rehearsal> {
  const read = (path: string): string => readFileSync(join(folder, name, path), 'utf8');
  const stackOf = (path: string): Stack => ({
    files: [{ name: path, text: read(path) }],
    beside: folderBeside(join(folder, name)),
  });
  // The cases were recorded on one manager and two workers, with two processors each and Engine 28.
  const running =
    mode === 'swarm'
      ? { swarm: read('swarm.json') }
      : { before: stackOf('old.yml'), assumptions: { hosts: 3, managers: 1, cpus: 2 } };
  return rehearse({ name: stack, stack: stackOf(file), engine: 28, onlyChanges: true, ...running });
}

/** The facts about a service on which the rehearsal and the real swarm must agree. */
function factsOf(real: RealService, change: ServiceChange | undefined, { notUp }: Rehearsal) {
  const [, running = '0', desired = '0'] = /^(\d+)\/(\d+)/.exec(real.ls ?? '') ?? [];
  const isJob = real.ls?.includes('completed') ?? false;
  const existed = real.spec === 'same' || real.spec === 'updated';
  const state = real.upd ?? 'completed';
  const isDown = notUp.some(({ service }) => service === change?.service);
  // `docker service inspect` fills in defaults, so it shows the same spec when spelling one out has replaced the tasks.
  const isHidden = real.spec === 'same' && real.kept < real.ran;
  // After a rollback, the spec is the old one again.
  const isComparable = existed && !isHidden && !state.startsWith('rollback');
  return {
    existed: [existed, change !== undefined && change.change !== 'made' && change.change !== 'removed'],
    'spec changed': isComparable && [real.spec === 'updated', (change?.fields.length ?? 0) > 0],
    'tasks replaced': [Math.max(0, Math.min(real.ran, Number(desired)) - real.kept), change?.replaced ?? 0],
    'runs again': isJob && existed && [real.new > 0, change?.runsAgain === true],
    update: [state, change?.updateState ?? 'completed'],
    'short of tasks': !isJob && state === 'completed' && real.new > 0 && [Number(running) < Number(desired), isDown],
  };
}

export async function compareCase(folder: string, name: string, mode: Mode): Promise<Comparison> {
  const real = JSON.parse(readFileSync(join(folder, name, 'real.json'), 'utf8')) as Real;
  const rehearsal = await rehearseCase(folder, name, mode);
  const { changes, refusal, unknowns = [] } = rehearsal;
  if ((real.exit !== 0) !== (refusal !== undefined)) {
    // Of all that is unknown, only these make Docker refuse a deployment.
    const excuses = unknowns
      .filter(({ kind }) => kind === 'secret-content' || kind === 'external')
      .map(({ what }) => what.en);
    const difference = `exit status ${real.exit}, predicted ${refusal ?? 'success'}`;
    return { result: excuses.length > 0 ? 'unknowable' : 'wrong', details: [difference, ...excuses] };
  }
  const mistakes = Object.entries(real.services).flatMap(([service, recorded]) => {
    const change = changes.find((each) => each.service === service);
    const mismatches = Object.entries(factsOf(recorded, change, rehearsal)).flatMap(([fact, pair]) =>
      pair && pair[0] !== pair[1] ? { fact, pair } : [],
    );
    const differences = mismatches.map(
      ({ fact, pair }) => `${service}: ${fact}: ${String(pair[0])}, predicted ${String(pair[1])}`,
    );
    // A missing image, path or node can only explain a real deployment that failed.
    const hasFailed = (recorded.upd ?? 'completed') !== 'completed' || /^0\/[1-9]/.test(recorded.ls ?? '');
    // A race only explains how far a failed update got.
    const explains = ({ kind }: Unknown): boolean =>
      kind === 'update-race' ? mismatches.every(({ fact }) => fact === 'tasks replaced') : hasFailed;
    const excuses = [
      ...(change?.mayRestart ? [`may restart: ${change.mayRestart.join(', ')}`] : []),
      ...unknowns.filter((each) => each.service === service && explains(each)).map(({ what }) => what.en),
    ];
    return differences.length > 0 ? [{ differences, excuses }] : [];
  });
  const isExcused = mistakes.every(({ excuses }) => excuses.length > 0);
  return {
    result: mistakes.length === 0 ? 'right' : isExcused ? 'unknowable' : 'wrong',
    details: mistakes.flatMap(({ differences, excuses }) => [...differences, ...excuses]),
  };
}
