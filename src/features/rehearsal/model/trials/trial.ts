import type { Micros } from '../../../../emulator/sim/index.ts';
import { advanceTo, type Script, type ScriptLine } from '../../../../lab/index.ts';
import { rehearsalLab, StackLab } from '../stack-lab.ts';
import type { BrokenRelease, Loss, TrialName } from '../types.ts';
import { releaseBroken } from './broken.ts';
import { lose } from './losses.ts';

/** The deployed stack from which every what-if trial starts. */
export interface Start {
  /** The stack's name. */
  readonly stack: string;
  /** Deploys the stack when it is replayed up to `at`. */
  readonly script: Script;
  readonly at: Micros;
  /** The published ports that answer. */
  readonly ports: readonly number[];
}

/** A what-if trial. It is plain data, so that any thread can run it. */
export interface Trial {
  readonly name: TrialName;
  readonly start: Start;
  readonly fault: { readonly image: BrokenRelease['kind'] } | { readonly node: string; readonly registry: boolean };
}

export interface TrialResult {
  readonly name: TrialName;
  readonly broken: readonly BrokenRelease[];
  readonly losses: readonly Loss[];
  /** What the trial added to the script of its start. */
  readonly lines: readonly ScriptLine[];
}

/** Runs a trial in a lab of its own. */
export async function runTrial({ name, start, fault }: Trial): Promise<TrialResult> {
  const lab = rehearsalLab(start.script.header);
  lab.replay(start.script.lines);
  await advanceTo(lab, start.at);
  const stackLab = new StackLab(lab, start.stack, {}, undefined);
  const broken = 'image' in fault ? await releaseBroken(stackLab, fault.image) : [];
  const losses = 'node' in fault ? [await lose(stackLab, start.ports, fault)] : [];
  return { name, broken, losses, lines: lab.script().lines.slice(start.script.lines.length) };
}
