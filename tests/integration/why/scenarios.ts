import { second } from '../../../src/emulator/sim/index.ts';
import { advanceTo, createLab, headerOf, runCommand, type Lab, type Script } from '../../../src/lab/index.ts';
import { Explainer } from '../../../src/lab/why/explainer.ts';
import { ask, askAndTest } from '../../../src/why/ask.ts';
import type { Explanation } from '../../../src/why/types.ts';
import { options } from '../../conformance/images.ts';
import { probes } from '../../fuzz/real/state.ts';
import { randomScenario, translate } from '../../fuzz/real/translate.ts';
import { outcomesIn } from './outcomes.ts';

/* Plays a scenario of the swarm fuzzer, asks about everything, and replays it without the inputs that were blamed. */

export interface Finding {
  readonly at: number;
  readonly outcome: string;
  readonly explanation: Explanation;
}

export interface Verdict extends Finding {
  /** The blamed sets without which the outcome was the same. */
  readonly refuted: readonly (readonly number[])[];
  /** Whether the outcome survived the removal of an input that wasn't blamed. Undefined if there was none. */
  readonly survivesControl: boolean | undefined;
}

/** Scenarios only wait this many seconds to let the swarm settle: once while faults last, and once after them. */
const settling = 40;

const linesFor = async (seed: number): Promise<string[]> => translate(await randomScenario(seed), '').split('\n');

function labFor(lines: readonly string[], seed: number): Lab {
  const wordsAfter = (start: string): string[] =>
    lines
      .find((line) => line.startsWith(start))!
      .split(' ')
      .slice(2);
  const hosts = wordsAfter('# nodes:').map((word) => ({ name: word.split('=')[0]!, address: word.split('=')[1]! }));
  return createLab(headerOf({ hosts, swarm: wordsAfter('! swarm') }, String(seed)), options);
}

/**
 * Asks after every operation, to see that nothing throws, and returns the answers about the settled swarm.
 * @param written the lines of a recorder's scenario, to play instead of the seed's
 */
export async function play(
  seed: number,
  written?: readonly string[],
): Promise<{ script: Script; findings: Finding[] }> {
  const lines = written ?? (await linesFor(seed));
  const lab = labFor(lines, seed);
  const explainer = new Explainer(lab);
  const { swarm, hosts } = lab.view();
  let host = Object.keys(hosts)[0]!;
  const values: Record<string, string> = {
    $WORKER: swarm!.workerToken,
    $MANAGER: swarm!.managerToken,
    $MEMORY: String(lab.cluster.machines.get(host)!.host.memory),
  };
  const findings: Finding[] = [];
  for (const line of lines) {
    const [sign, verb = '', a = '', b = ''] = line.split(' ');
    if (line.startsWith('@')) host = line.slice(1);
    else if (sign === '$' && !Object.values(probes).includes(line.slice(2)))
      await runCommand(
        lab,
        host,
        line.slice(2).replace(/\$[A-Z]+/g, (name) => values[name]!),
      );
    else if (/^power/.test(verb)) lab.input({ type: 'power', host: a, on: verb === 'powerup' });
    else if (/^(start|stop)$/.test(verb)) lab.input({ type: 'engine', host: a, running: verb === 'start' });
    else if (/^(cut|mend)$/.test(verb)) lab.input({ type: 'link', between: [a, b], cut: verb === 'cut' });
    if (sign !== '~') continue;
    await advanceTo(lab, lab.now + Math.round(Number(verb) * second));
    const view = lab.view();
    for (const id of Object.keys(view.swarm?.tasks ?? {})) await ask(explainer, { about: 'task', id }, 'ko');
    const last = lab.script().lines.at(-1)?.input;
    if (last?.type === 'exec') await ask(explainer, { about: 'command', id: last.id });
    for (const { question, text } of outcomesIn(view)) {
      const explanation = await (Number(verb) >= settling ? askAndTest : ask)(explainer, question);
      if (!explanation) throw new Error(`no explanation for ${text}`);
      if (Number(verb) >= settling) findings.push({ at: lab.now, outcome: text, explanation });
    }
    // The next input must come after the moment that was asked about.
    await advanceTo(lab, lab.now + 1);
  }
  return { script: lab.script(), findings };
}

/** Tries each blamed set, and one other input as a control. All other lines keep their times. */
export async function judge({ header, lines }: Script, findings: readonly Finding[]): Promise<Verdict[]> {
  const replays = new Map<string, Lab>();
  async function survives({ at, outcome }: Finding, removed: readonly number[]): Promise<boolean> {
    const key = removed.toSorted((a, b) => a - b).join();
    let lab = replays.get(key);
    if (!lab) {
      // It has to publish its view, which otherwise has no swarm at all once the leader is lost.
      replays.set(key, (lab = createLab(header, options)));
      lab.replay(lines.filter(({ seq }) => !removed.includes(seq)));
    }
    await advanceTo(lab, at);
    return outcomesIn(lab.view()).some(({ text }) => text === outcome);
  }
  // The first line creates a service, which everything about that service depends on.
  const control = lines[1 + (Number(header.seed) % (lines.length - 1))];
  const verdicts: Verdict[] = [];
  for (const finding of findings) {
    const { blamed } = finding.explanation;
    const refuted = [];
    for (const set of blamed) if (await survives(finding, set)) refuted.push(set);
    const isUsable = control && control.at < finding.at && !blamed.flat().includes(control.seq);
    verdicts.push({
      ...finding,
      refuted,
      survivesControl: isUsable ? await survives(finding, [control.seq]) : undefined,
    });
  }
  return verdicts;
}

export function tally(verdicts: readonly Verdict[]) {
  const count = (test: (verdict: Verdict) => unknown): number => verdicts.filter(test).length;
  const results = verdicts.flatMap(({ explanation }) => explanation.experiments ?? []).map(({ result }) => result);
  const blameless = verdicts.filter(({ explanation }) => explanation.blamed.length === 0);
  return {
    questions: verdicts.length,
    sets: verdicts.flatMap(({ explanation }) => explanation.blamed).length,
    refuted: verdicts.flatMap(({ refuted }) => refuted).length,
    widened: results.filter((result) => result === 'overdetermined').length,
    withdrawn: results.filter((result) => result === 'same').length,
    untested: results.filter((result) => result === 'untested').length,
    blameless: blameless.length,
    blamelessReadyNodes: blameless.filter(({ outcome }) => outcome.includes(' ready with ')).length,
    unknown: count(({ explanation }) => explanation.events.some(({ kind }) => kind === 'unknown.cause')),
    controls: count(({ survivesControl }) => survivesControl !== undefined),
    controlsSurvived: count(({ survivesControl }) => survivesControl),
  };
}
