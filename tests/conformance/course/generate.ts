import { engineFor, type EngineChoice } from '../../../src/emulator/api/releases.ts';
import { asCommand } from '../../../src/lessons/model/actions.ts';
import type { Action, Command, Expectation, Lesson, Step } from '../../../src/lessons/index.ts';
import { drillOf } from '../../../src/lessons/model/drills.ts';
import { withFault } from '../../../src/lessons/model/faults.ts';
import { quoted } from '../../../src/shell/shell-word.ts';
import { startOf } from '../../../src/lessons/model/starts.ts';
import { updatesOver } from '../../../src/features/laptop-kit/model/conditions.ts';
import { omissionOf, type Plan, type Scope } from './plan.ts';
import type { Entry, Script } from './script.ts';
import { ScriptWriter } from './writer.ts';

/* Generates the scenarios of a lesson from its loaded definition, so that they cannot drift from it. */

type Moment = 'start' | 'end';

/** The commands that show the state in which a step leaves the swarm. The last one counts tasks by service and state. */
const stateCommands = [
  'docker node ls',
  'docker service ls',
  `for s in $(docker service ls --format '{{.Name}}'); do docker service ps -f desired-state=running --format "$s {{.Image}} {{.CurrentState}}" $s | cut -d' ' -f1-3 | sort | uniq -c; done`,
];

const changing =
  /\bdocker (--context \S+ )?(run|rm|kill|stop|restart|build|push|login|\w+ (create|update|scale|rm|deploy|rollback|init|join|leave|promote|demote))\b|\b(systemctl|scp|rm|touch|iptables -[ADI]) /;

/** Commands that send requests, or show those that were sent. */
const requests = /\bcurl\b|\bservice logs\b/;

const listing = /\bdocker (\w+ )?(ps|ls)\b/;

/**
 * The pause between a change and a command that lists its result. A learner needs some seconds too, and without them the
 * list would show whichever moment of the change it happened to catch.
 */
const typingSeconds = 8;

const lineOf = (command: string | Command): string => (typeof command === 'string' ? command : command.line);

/** The text of an action that the patterns of a plan are matched against. */
function textOf(action: Action): string {
  if (typeof action === 'string' || 'line' in action) return lineOf(action);
  return 'until' in action ? action.until.name : JSON.stringify(action);
}

/** Whether a claim's command leaves the swarm as it is, because it only reads, or because Docker refuses it. */
const isHarmless = ({ run, exit = 0 }: Expectation): boolean =>
  !changing.test(lineOf(run)) || (exit !== 0 && !/[;&]/.test(lineOf(run)));

class Generator {
  readonly #lesson: Lesson;
  readonly #plan: Scope;
  readonly #hosts: string[];
  readonly #engine: EngineChoice;
  readonly #writer: ScriptWriter;

  constructor(lesson: Lesson, plan: Scope) {
    const { hosts, swarm, engine = 28 } = startOf(lesson.start);
    this.#lesson = lesson;
    this.#plan = plan;
    this.#hosts = hosts.map(({ name }) => name);
    this.#engine = engineFor(hosts[0]!.engine ?? String(engine));
    this.#writer = new ScriptWriter(lesson);
    if (swarm) this.#writer.formSwarm(swarm);
    this.perform(lesson.setup);
  }

  script(name: string): Script {
    const { entries } = this.#writer;
    const mesh = this.#plan.mesh === true;
    return { name, title: this.#lesson.title.en, hosts: this.#hosts, engine: this.#engine, mesh, entries };
  }

  perform(actions: readonly Action[] = []): void {
    let previous = '';
    for (const action of actions.map((each) => this.#keptPart(each))) {
      const text = textOf(action);
      if (!this.#keeps(text)) continue;
      if (changing.test(previous) && listing.test(text) && !changing.test(text)) this.#writer.sleep(typingSeconds);
      this.#writer.perform(this.#adapted(action));
      previous = text;
    }
  }

  begin(step: Step): void {
    this.#writer.step = step.id;
    this.perform(step.setup);
  }

  /** Performs the step's solution, and waits for those of its checks that a command can evaluate. */
  solve(step: Step): void {
    const first = this.#writer.entries.length;
    this.perform(step.solution);
    const command = this.#writer.entries.slice(first).find(({ kind }) => kind === 'cmd');
    command?.claims?.push(...this.#openingClaims(step));
    const checks = step.checks.filter(({ name }) => this.#keeps(name));
    const conditions = checks.flatMap(({ onRealSwarm }) => onRealSwarm ?? []).filter(({ isPartial }) => !isPartial);
    if (this.#writer.canObserve && !endsWithoutLeader(step)) conditions.push({ command: updatesOver });
    // Drills aren't staged, but each one begins with a site that serves everyone. Their order mustn't matter.
    const own = checks.filter(({ promisedIn }) => promisedIn === undefined);
    const drills = (own.length > 0 ? own : checks).flatMap((check) => drillOf(check) ?? []);
    // The rarest text is what the step has added to the page.
    const usesOf = (text: string): number => drills.filter(({ expect }) => expect === text).length;
    const [drill] = drills.toSorted(
      (a, b) => usesOf(a.expect) - usesOf(b.expect) || a.expect.localeCompare(b.expect, 'en'),
    );
    if (drill) {
      const pages = `for i in $(seq 6); do curl -s -m 4 127.0.0.1:${drill.port}; done`;
      conditions.push({ command: `[ $(${pages} | grep -c ${quoted(drill.expect)}) -eq 6 ]` });
    }
    for (const condition of conditions) this.#writer.wait(condition);
    // A challenge is only solved when the swarm stays healthy.
    const steady = checks.find(({ combination }) => combination?.type === 'steady')?.combination?.seconds;
    if (!steady) return;
    this.#writer.sleep(steady);
    for (const condition of conditions) this.#writer.confirm(condition);
  }

  /** Runs the commands whose output the lesson shows or makes claims about, each of them once. */
  inspect(step: Step, moment: Moment): void {
    const isDue = ({ at = 'end', run }: Pick<Expectation, 'at' | 'run'>): boolean =>
      at === moment && this.#keeps(lineOf(run));
    const opening = this.#openingClaims(step);
    const claims = (step.expects ?? []).filter(
      (claim) => isDue(claim) && isHarmless(claim) && !opening.includes(claim),
    );
    const shown = Object.values(step.outputs ?? {}).filter((output) => isDue(output) && isHarmless(output));
    const keyOf = ({ run }: Pick<Expectation, 'run'>): string => JSON.stringify(asCommand(this.#lesson, run));
    for (const [key, { run }] of new Map([...shown, ...claims].map((source) => [keyOf(source), source]))) {
      const own = claims.filter((claim) => keyOf(claim) === key);
      this.#writer.run(run, own);
    }
  }

  showState(step: Step): void {
    this.#writer.showBackground();
    if (!this.#writer.canObserve) return;
    // Without a leader, all of these commands fail in the same way.
    for (const command of stateCommands.slice(0, endsWithoutLeader(step) ? 1 : undefined))
      this.#writer.observe(command);
  }

  /** The claims about a change that the solution begins with. Even one that fails may have an effect, so it runs once. */
  #openingClaims(step: Step): Expectation[] {
    const command = step.solution[0] && asCommand(this.#lesson, step.solution[0]);
    if (!command || !changing.test(command.line) || !this.#keeps(command.line)) return [];
    return claimsAbout(this.#lesson, step, { at: 'start', run: command });
  }

  /** Of `A && B`, `A` is still run if the plan only leaves out `B`. */
  #keptPart(action: Action): Action {
    return typeof action === 'string' && !this.#keeps(action) ? action.split(' && ')[0]! : action;
  }

  #adapted(action: Action): Action {
    const { replace } = this.#plan;
    if (typeof action !== 'object' || !('type' in action) || action.type !== 'file.write') return action;
    if (action.host !== replace?.host) return action;
    return { ...action, content: action.content.replaceAll(replace.text, replace.by) };
  }

  #keeps(text: string): boolean {
    return !omissionOf(this.#plan, this.#writer.step, text);
  }
}

const endsWithoutLeader = ({ checks }: Step): boolean =>
  checks.some(({ call }) => call?.kind === 'swarm.leader' && !call.args[0]);

/** Everything that a step may run or wait for, as the patterns of a plan see it. */
export const textsOf = (step: Step): string[] => [
  ...[...(step.setup ?? []), ...step.solution].map(textOf),
  ...step.checks.map(({ name }) => name),
  ...[...(step.expects ?? []).filter(isHarmless), ...Object.values(step.outputs ?? {})].map(({ run }) => lineOf(run)),
];

/** Requests don't change the swarm, so a branch needs them, and the slow mesh, only if its last command shows one. */
const planOfBranch = (plan: Plan, last: string): Scope =>
  requests.test(last) ? plan : { omit: [...(plan.omit ?? []), { matching: requests }], replace: plan.replace };

const sendsRequest = (entry: Entry): boolean => entry.kind === 'cmd' && /\bcurl\b/.test(entry.cmd);

/** What a step claims about the command of one of its outputs. */
function claimsAbout(lesson: Lesson, step: Step, output: Pick<Expectation, 'at' | 'run'>): Expectation[] {
  const keyOf = ({ at = 'end', run }: typeof output): string => JSON.stringify([at, asCommand(lesson, run)]);
  return (step.expects ?? []).filter((claim) => keyOf(claim) === keyOf(output));
}

/**
 * The scripts of a lesson. The first one goes through all steps. An output whose command changes the swarm would spoil
 * the rest of the lesson, so it gets a script of its own, which ends with that command. So does each of a step's faults
 * after the first.
 *
 * @throws Error if the lesson has an action that cannot be recorded, and that the plan does not leave out
 */
export function scriptsOf(lesson: Lesson, plan: Plan): Script[] {
  const steps = lesson.steps.filter(({ id }) => !omissionOf(plan, id));
  const main = new Generator(lesson, plan);
  const branches: Script[] = [];
  for (const [i, step] of steps.entries()) {
    main.begin(step);
    main.inspect(step, 'start');
    main.solve(step);
    main.inspect(step, 'end');
    main.showState(step);
    for (const { fault } of step.faults?.slice(1) ?? []) {
      const [branch, varied] = [new Generator(lesson, plan), withFault({ ...step, outputs: {} }, fault)];
      for (const earlier of plan.independentFaults ? [] : steps.slice(0, i)) {
        branch.begin(earlier);
        branch.solve(earlier);
      }
      branch.begin(varied);
      branch.inspect(varied, 'start');
      branch.solve(varied);
      branch.inspect(varied, 'end');
      branch.showState(varied);
      const script = branch.script(`${lesson.id}.${step.id}.${fault}`);
      branches.push({ ...script, mesh: script.mesh && !plan.faultsWithoutMesh });
    }
    for (const [name, output] of Object.entries(step.outputs ?? {})) {
      if (isHarmless(output) || omissionOf(plan, step.id, lineOf(output.run))) continue;
      const branch = new Generator(lesson, planOfBranch(plan, lineOf(output.run)));
      for (const earlier of plan.independentSteps ? [] : steps.slice(0, i)) {
        branch.begin(earlier);
        branch.solve(earlier);
      }
      branch.begin(step);
      if (output.at !== 'start') branch.solve(step);
      branch.perform([output.run]);
      const script = branch.script(`${lesson.id}.${step.id}.${name}`);
      script.entries.findLast(({ kind }) => kind === 'cmd')?.claims?.push(...claimsAbout(lesson, step, output));
      branches.push({ ...script, mesh: script.mesh && script.entries.some(sendsRequest) });
    }
  }
  return [main.script(lesson.id), ...branches];
}
