import type { Micros } from '../../emulator/sim/index.ts';
import type { LabHeader, Script, ScriptLine } from '../port.ts';
import type { Place, Run } from './run.ts';
import type { Checkpoints } from './session.ts';

/*
 * Labs cannot be copied. To go back quickly, some wait at earlier moments of the present script: while nobody types, they
 * are replayed up to there. One that is shown has only the rest of the way to go, and another takes its place.
 */

/** The most labs that wait. One with three hosts takes two to three megabytes. */
const mostWaiting = 12;
/** The most hosts and containers in all waiting labs together. */
const mostParts = 800;
/** The number of events up to which a script is replayed at once, so that no lab needs to wait in it. */
const shortScript = 2000;
/** Milliseconds without an input before labs are replayed. */
const quiet = 1500;

export class CheckpointPool implements Checkpoints {
  readonly #open: (header: LabHeader) => Run;
  #waiting: Run[] = [];
  /** The lab with the script in which the others wait. It may wait itself, at the end. */
  #leading: Run | undefined;
  /** The number of events between two places at which a lab waits. */
  #spacing = 0;
  #moving: Run | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param open makes a new lab */
  constructor(open: (header: LabHeader) => Run) {
    this.#open = open;
  }

  follow(run: Run): void {
    if (this.#leading !== run) [this.#leading, this.#spacing] = [run, 0];
    this.#arrangeSoon();
  }

  worked(run: Run): void {
    if (run !== this.#moving) return;
    if (!run.isWhole) return this.drop(run);
    if (run.pace.isUnderway) return;
    this.#moving = undefined;
    this.#arrange();
  }

  keep(run: Run): void {
    this.#leading ??= run;
    run.pace.setRate(0);
    if (run.isWhole && run.lab.isAtRest && mostFor(run) > 0) this.#waiting.push(run);
    else run.pace.dispose();
    // While somebody drags along the timeline, labs are left faster than they are arranged.
    const oldest = this.#waiting.find((other) => other !== this.#leading);
    if (oldest && this.#waiting.length > 2 * mostWaiting) this.drop(oldest);
  }

  drop(run: Run): void {
    run.pace.dispose();
    this.#remove(run);
    if (this.#moving === run) this.#moving = undefined;
  }

  take(script: Script, until: Micros): Run | undefined {
    const found = this.#waiting
      .filter(({ lab, pace }) => !pace.isUnderway && lab.now <= until)
      .sort((a, b) => b.lab.now - a.lab.now)
      .find((run) => isOnTheWay(run, script));
    if (!found) return undefined;
    this.#remove(found);
    found.lab.forget();
    this.#arrangeSoon();
    return found;
  }

  #remove(run: Run): void {
    this.#waiting = this.#waiting.filter((other) => other !== run);
  }

  #arrangeSoon(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#arrange(), quiet);
  }

  /** Replays a lab to a place where none waits; `worked` goes on with the next one. */
  #arrange(): void {
    const leading = this.#leading;
    if (!leading || this.#moving) return;
    const script = leading.lab.script();
    const free = this.#waiting
      .filter((run) => run !== leading && isOnTheWay(run, script))
      .sort((a, b) => b.lab.now - a.lab.now);
    this.#forgetOthers(leading, free);
    for (const place of this.#places(leading, script.lines)) {
      const at = free.findIndex(({ lab }) => lab.now <= place.at);
      const [nearest] = at < 0 ? [] : free.splice(at, 1);
      if (nearest && place.steps - nearest.lab.cluster.clock.steps <= this.#spacing / 4) continue;
      const run = nearest ?? this.#openNew(script.header);
      this.#moving = run;
      run.pace.setRate(0);
      run.lab.replay(script.lines.slice(run.lab.script().lines.length).filter((line) => line.at < place.at));
      run.pace.runTo(place.at);
      return;
    }
    for (const run of free) this.drop(run);
  }

  #openNew(header: LabHeader): Run {
    const run = this.#open(header);
    this.#waiting.push(run);
    return run;
  }

  /** Of the labs in other scripts, only the last one stays: the user may return to it. */
  #forgetOthers(leading: Run, onTheWay: readonly Run[]): void {
    const others = this.#waiting.filter((run) => run !== leading && !onTheWay.includes(run));
    for (const run of others.slice(0, -1)) this.drop(run);
  }

  /** The places at which labs should wait, the last one first: evenly over all events, and before the last command. */
  #places(leading: Run, lines: readonly ScriptLine[]): Place[] {
    const { way } = leading;
    const total = way.at(-1)?.steps ?? 0;
    const most = mostFor(leading);
    if (total < shortScript || most === 0 || !leading.isWhole) return [];
    // So there are nine to twelve intervals, and the labs move only when the script has grown by a quarter.
    if (total > (most - 1) * this.#spacing) this.#spacing = Math.ceil((1.25 * total) / (most - 1));
    const evenly = Array.from({ length: Math.floor(total / this.#spacing) }, (_, i) =>
      way.findLast(({ steps }) => steps <= (i + 1) * this.#spacing),
    );
    const last = lastCommand(lines);
    const before = last === undefined ? undefined : way.findLast(({ at }) => at <= last);
    return [...evenly, before && { at: last!, steps: before.steps }]
      .filter((place) => place !== undefined)
      .sort((a, b) => b.at - a.at);
  }
}

/** The number of labs that may wait beside one. */
function mostFor({ lab }: Run): number {
  const { containers, hosts } = lab.view();
  const parts = Object.keys(containers).length + Object.keys(hosts).length;
  return Math.min(mostWaiting, Math.floor(mostParts / parts));
}

/** Whether the script leads a lab from where it stands to its end. */
function isOnTheWay({ lab }: Run, { header, lines }: Script): boolean {
  const own = lab.script().lines;
  const next = lines[own.length];
  return (
    own.length <= lines.length &&
    (next === undefined || next.at >= lab.now) &&
    own.every(
      (line, i) => line.at === lines[i]!.at && JSON.stringify(line.input) === JSON.stringify(lines[i]!.input),
    ) &&
    JSON.stringify(lab.header) === JSON.stringify(header)
  );
}

/** Whether a command or another action of the user is complete with this line. */
const completes = ({ input }: ScriptLine): boolean =>
  input.type === 'terminal.input' ? input.data.includes('\r') : !/^(terminal\.|mark$)/.test(input.type);

/** When the last command or action began: there `undo` goes back to. */
function lastCommand(lines: readonly ScriptLine[]): Micros | undefined {
  const last = lines.findLastIndex(completes);
  const before = lines.slice(0, Math.max(last, 0)).findLastIndex(completes);
  return lines[before + 1]?.at;
}
