import type { RequirementName } from '../../emulator/swarm/scheduler/requirements.ts';

/*
 * Turns Docker's text in a task's error into a typed reason. The text is all that an imported swarm or a terminal has, so
 * the reasons are read from it, here and nowhere else.
 */

/** How the error begins, for each reason. */
export const taskErrors = {
  'no-node': /no suitable node/,
  evicted: /assigned node no longer meets constraints/,
  'no-address': /node is missing network attachments/,
  /** On Engine 28, on a fresh 29, and on an upgraded one. */
  'no-image': /No such image|(?:unknown: )?failed to resolve ref|pull access denied|manifest for /,
  'bad-mount': /invalid (?:(?:bind |volume )?mount|tmpfs source)/,
  'not-started': /starting container failed/,
  unhealthy: /(?:task: non-zero exit \(-?\d+\): )?dockerexec: unhealthy container/,
} as const satisfies Record<string, RegExp>;

export type TaskErrorReason = keyof typeof taskErrors;

/** Undefined if the task has no error, or another one, such as its program's exit status. */
export const errorReasonOf = ({ error }: { readonly error: string }): TaskErrorReason | undefined =>
  (Object.keys(taskErrors) as TaskErrorReason[]).find((reason) => error.search(taskErrors[reason]) === 0);

/** What a task asks of its node. */
export type Requirement = RequirementName;

const refusals: Readonly<Record<Requirement, string>> = {
  available: 'not available for new tasks',
  resources: 'insufficient resources',
  plugins: 'missing plugin',
  constraints: 'scheduling constraints not satisfied',
  platform: 'unsupported platform',
  ports: 'host-mode port already in use',
  'max-replicas': 'max replicas per node limit',
};

/** Finds a `no-node` error that names this requirement, in a task's error or in a command's output. */
export const refusalFor = (requirement: Requirement): RegExp =>
  new RegExp(`${taskErrors['no-node'].source} \\([^)]*${refusals[requirement]}`);

/** The requirements that a `no-node` error names. For each node, Docker only names the first one that it fails. */
export const requirementsIn = ({ error }: { readonly error: string }): Requirement[] =>
  (Object.keys(refusals) as Requirement[]).filter((requirement) => refusalFor(requirement).test(error));
