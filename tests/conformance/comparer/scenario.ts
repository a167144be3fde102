import type { TranscriptStep } from '../../../src/bin/shared/transcript.ts';

/** A step with its answer. */
export interface AnsweredStep extends TranscriptStep {
  stdout?: string;
  stderr?: string;
  exit?: number;
  /** Whether the condition of a wait came true in time. */
  met?: boolean;
}

/** The facts from a scenario's commands that determine where tasks may randomly be placed, at each of its steps. */
export interface Situation {
  /** Nodes that accept no tasks at present, with the reason: `drain`, `pause`, `off`. */
  closed: ReadonlyMap<string, string>;
  /** Services with placement constraints or preferences, by name. */
  placed: ReadonlySet<string>;
  /** A manager has been stopped, so a random one leads. */
  elected: boolean;
  /** Replicated jobs. Their first task has no slot, so it is named after its node. */
  jobs: ReadonlySet<string>;
}

export function situations(steps: readonly AnsweredStep[]): Map<number, Situation> {
  const closed = new Map<string, string>();
  const placed = new Set<string>();
  const jobs = new Set<string>();
  let elected = false;
  const all = new Map<number, Situation>();
  const set = (node: string, state: string): void =>
    void (state === '' ? closed.delete(node) : closed.set(node, state));
  for (const step of steps) {
    if (step.kind === 'machine') set(step.target ?? '', /stop|down/.test(step.action ?? '') ? 'off' : '');
    elected ||= step.kind === 'machine' && /stop|down/.test(step.action ?? '') && /manager/.test(step.target ?? '');
    const command = step.exit === 0 ? (step.cmd ?? '') : '';
    const [, state, nodes] = /node update.* --availability[ =](\w+) (.+)/.exec(command) ?? [];
    for (const node of nodes?.split(' ') ?? []) set(node, state === 'active' ? '' : state!);
    const service = /--name[ =](\S+)/.exec(command)?.[1] ?? command.split(' ').at(-1)!;
    if (/service \w+ .*--(constraint|placement-pref)/.test(command)) placed.add(service);
    if (/ --constraint-rm /.test(command)) placed.delete(service);
    if (/ --mode replicated-job /.test(command)) jobs.add(service);
    all.set(step.i, { closed: new Map(closed), placed: new Set(placed), elected, jobs });
  }
  return all;
}
