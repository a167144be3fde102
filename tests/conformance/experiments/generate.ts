import { second } from '../../../src/lab/time.ts';
import { isWait, type Combination, type ExperimentSpec } from '../../../src/lessons/experiments/types.ts';
import type { ActionData } from '../../../src/lessons/formats/data.ts';
import { fullBuilder } from '../../../src/lessons/formats/full-builder.ts';
import type { Script } from '../course/script.ts';
import { ScriptWriter } from '../course/writer.ts';
import { conditionOf } from './conditions.ts';
import type { Trial } from './plan.ts';
import { checkLoop, printSamples, visitorLoop } from './samples.ts';

/* Generates a combination's scenario. It follows `src/lessons/experiments/run.ts`. */

/** Seconds between the set-up and the first event. */
const calm = { usual: 5, mesh: 20 };

/** Nothing compares these. They're the evidence when a result is in doubt. */
const timeline = [
  `timeout 5 docker events --since $START --until $EPOCHREALTIME -f event=update -f event=start -f event=die --format '{{.TimeNano}} {{.Type}} {{.Action}}{{range $key, $value := .Actor.Attributes}}{{if eq $key "name" "exitCode" "state.new" "updatestate.new"}} {{$value}}{{end}}{{end}}' | awk '{ $1 = sprintf("%.1f", $1 / 1e9 - $START); print }'`,
  `timeout 5 sh -c "docker service ls -q | xargs docker service ps --format '{{.Name}} {{.Node}} {{.CurrentState}} {{.Error}}'"`,
];

export const resultStep = (result: string): string => `result ${result}`;

export const nameOf = ({ id }: ExperimentSpec, { options }: Trial): string => [id, ...options].join('.');

/** @throws Error if the experiment has no such combination */
export function combinationOf(spec: ExperimentSpec, trial: Trial): Combination {
  const found = spec.combinations.find(({ options }) => options.join() === trial.options.join());
  if (found) return found;
  throw new Error(`There is no combination ${nameOf(spec, trial)}. Change tests/conformance/experiments/plan.ts.`);
}

class TrialWriter extends ScriptWriter {
  performAll(actions: readonly ActionData[]): void {
    for (const action of fullBuilder().actions(actions)) this.perform(action);
  }

  startClock(host: string): void {
    this.add({ kind: 'capture', host, var: 'START', cmd: 'echo $EPOCHREALTIME' });
  }

  /** Unlike `run`, this leaves a command in the background as it is. */
  runOn(host: string, cmd: string): void {
    this.add({ kind: 'cmd', host, cmd });
  }
}

function setupOf({ files, setup }: Combination, { replace }: Trial): ActionData[] {
  const actions = [...files, ...setup.map(({ action }) => action)];
  if (!replace) return actions;
  const at = actions.findIndex((action) => typeof action === 'string' && action.includes(replace[0]));
  if (at < 0) throw new Error(`No command of the set-up contains "${replace[0]}".`);
  return actions.with(at, (actions[at] as string).replace(...replace));
}

/** The hosts that the events don't switch off or cut off. A cut link counts for the first host that it names. */
function sparedHosts({ start, events }: Combination): string[] {
  const struck = events.flatMap(({ action }) => {
    if (typeof action === 'string' || !('type' in action)) return [];
    return action.type === 'power' ? action.host : action.type === 'link' ? action.between[0] : [];
  });
  return start.hosts.map(({ name }) => name).filter((name) => !struck.includes(name));
}

/** The emulator's visitors come through a load balancer that avoids a failed host at once. */
function visitedAddresses(combination: Combination): string[] {
  return combination.setup.flatMap(({ action }) => {
    if (typeof action === 'string' || !('type' in action) || action.type !== 'visitors') return [];
    return (action.hosts ?? sparedHosts(combination)).map((host) => `${host}:${action.port}`);
  });
}

/** @throws Error if the combination has an action or a result that can't be recorded */
export function scriptOf(spec: ExperimentSpec, trial: Trial): Script {
  const combination = combinationOf(spec, trial);
  const { start, events, measures } = combination;
  const writer = new TrialWriter({ id: spec.id, number: 0, title: { en: '', ko: '' }, minutes: 0, start, steps: [] });
  const manager = sparedHosts(combination).find((host) => host.includes('manager'));
  if (!manager) throw new Error(`${nameOf(spec, trial)} leaves no manager to ask.`);
  const results = spec.results.map((id, i) => ({ id, ...measures[i]! })).filter(({ id }) => !trial.without?.[id]);

  if (start.swarm) writer.formSwarm(start.swarm);
  writer.performAll(setupOf(combination, trial));
  for (const result of results) {
    if (result.kind === 'failures') writer.runOn(manager, visitorLoop(result.id, visitedAddresses(combination)));
    if (result.kind === 'time') writer.runOn(manager, checkLoop(result.id, conditionOf(result.check).line));
  }
  writer.sleep(calm[trial.mesh ? 'mesh' : 'usual']);

  writer.step = 'events';
  writer.startClock(manager);
  for (const { action } of events)
    if (isWait(action)) writer.sleep(action.wait / second);
    else writer.performAll([action]);
  const left = `$START + ${spec.length / second} - $EPOCHREALTIME`;
  writer.runOn(manager, `sleep $(awk "BEGIN { left = ${left}; print (left > 0 ? left : 0) }")`);

  // Commands come last, because they let time pass.
  const isCommand = ({ kind }: (typeof results)[number]): number => Number(kind === 'output');
  for (const result of results.toSorted((a, b) => isCommand(a) - isCommand(b))) {
    writer.step = resultStep(result.id);
    if (result.kind === 'output') writer.run(result.command);
    else if (result.kind === 'holds') {
      const { host = manager, line } = conditionOf(result.check);
      writer.runOn(host, line);
    } else writer.runOn(manager, printSamples(result.id));
  }
  writer.step = 'timeline';
  for (const command of timeline) writer.runOn(manager, command);

  const name = nameOf(spec, trial);
  const hosts = start.hosts.map((host) => host.name);
  return { name, title: name, hosts, engine: 28, mesh: trial.mesh === true, entries: writer.entries };
}
