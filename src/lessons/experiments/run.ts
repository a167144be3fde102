import { createLab, type Lab } from '../../lab/index.ts';
import { diagramsFor } from '../../lab/details/names.ts';
import { RunRecorder } from '../../lab/recording/recorder.ts';
import { keysFor, terminalOf } from '../../lab/script/tabs.ts';
import { second, type Micros } from '../../lab/time.ts';
import { tailOf } from '../../lab/why/quotes.ts';
import { say } from '../../i18n/text.ts';
import { goalOf } from '../checks/definitions/combinations.ts';
import type { LessonBuilder } from '../formats/data.ts';
import { errorLine, failed } from '../formats/exercise/prove.ts';
import { asInput } from '../model/actions.ts';
import type { Action, Lesson } from '../model/schema.ts';
import { headerFor } from '../model/starts.ts';
import { endless, LocalLab, UnendedError, type LabWork } from '../run/local-lab.ts';
import { condition } from '../run/tracker.ts';
import { perform } from '../run/walkthrough.ts';
import { CombinationError } from './combination-error.ts';
import { measureAtEnd, meterOf } from './measure.ts';
import {
  isWait,
  type Combination,
  type CombinationRun,
  type EventOutcome,
  type ExperimentEvent,
  type ExperimentSpec,
  type Measurement,
} from './types.ts';
import { WatchedTime } from './watched-time.ts';

/** Wide enough for Docker's tables, like a page's terminals. */
const terminalSize = { cols: 135, rows: 24 };

/** The calm before the first event. It fills History's axis, and ends between two visitors. */
const leadIn = (length: Micros): Micros => (Math.ceil(Math.max(3, length / second / 8)) + 0.25) * second;

/**
 * Sets a combination up, and records its events. All combinations have the same seed.
 * @throws CombinationError
 */
export function* runCombination(
  spec: ExperimentSpec,
  combination: Combination,
  builder: LessonBuilder,
): LabWork<CombinationRun> {
  const { start, own, events, measures } = combination;
  const title = { en: '', ko: '' };
  // Actions are performed for a lesson, of which they only read the hosts.
  const lesson: Lesson = { id: spec.id, number: 0, title, minutes: 0, start, ...(own && { own }), steps: [] };
  const local = new LocalLab(createLab(headerFor(lesson)));
  const { lab } = local;
  yield* setUp(local, lesson, combination, builder);
  for (const { name: host } of start.hosts)
    lab.input({ type: 'terminal.open', terminal: terminalOf(host), host, ...terminalSize });
  yield* local.advance(second);

  const recorder = new RunRecorder(lab, diagramsFor(spec.diagram));
  const clock = new WatchedTime(lab, recorder);
  yield* clock.advance(lab.now + leadIn(spec.length));
  const origin = lab.now;
  const end = origin + spec.length;
  const meters = measures.map((measure, i) => meterOf(measure, i, clock, origin, builder));
  const happened = events.map((): EventOutcome => ({ after: 0 }));
  /** The event whose command each terminal is running. */
  const typed = new Map<string, EventOutcome>();
  followCommands(lab, typed);

  for (const [i, { action, index }] of events.entries()) {
    const event = Object.assign(happened[i]!, { after: lab.now - origin });
    const isLast = i === events.length - 1;
    if (isWait(action)) yield* clock.advance(Math.min(end, lab.now + action.wait));
    else {
      const [built] = builder.actions([action]) as [Action];
      if (typeof built === 'object' && 'until' in built) yield* clock.advance(end, condition(built.until));
      else {
        const input = asInput(lesson, built, lab.view(), `event.${i}`);
        if (input.type !== 'exec') lab.input(input);
        else {
          const terminal = terminalOf(input.host);
          typed.set(terminal, event);
          lab.input({ type: 'terminal.input', terminal, data: `${keysFor(input.command).replaceAll('\n', '\r')}\r` });
          yield* clock.advance(end, (view) => event.exit !== undefined && view.terminals[terminal]?.idle !== false);
        }
      }
    }
    if (clock.isExhausted) throw new CombinationError('events', index, `This ${endless.en}.`);
    if (lab.now >= end && !isLast) throw new CombinationError('events', index, outlasts(action, builder));
  }
  yield* clock.advance(end);
  if (clock.isExhausted) throw new CombinationError('events', events.at(-1)!.index, `This ${endless.en}.`);

  const run = { recording: recorder.finish(), script: lab.script(), origin, events: structuredClone(happened) };
  // Commands come last, because they let time pass.
  const results = meters.map((read) => read?.());
  for (const [i, measure] of measures.entries()) results[i] ??= yield* measureAtEnd(measure, i, local, lesson, builder);
  return { ...run, results: results as Measurement[] };
}

/** Notes how each command ends. */
function followCommands(lab: Lab, typed: ReadonlyMap<string, EventOutcome>): void {
  const running = new Map<number, { terminal: string; event: EventOutcome | undefined; output: string }>();
  lab.output.subscribe((message) => {
    if (message.type === 'command')
      running.set(message.id, { terminal: message.terminal, event: typed.get(message.terminal), output: '' });
    if (message.type === 'terminal.output')
      for (const each of running.values()) if (each.terminal === message.terminal) each.output += message.data;
    if (message.type !== 'command.done') return;
    const { event = {}, output = '' } = running.get(message.id) ?? {};
    const error = message.exit !== 0 && errorLine(tailOf(output));
    Object.assign(event, { exit: message.exit }, error && { error });
    running.delete(message.id);
  });
}

function outlasts(event: ExperimentEvent, builder: LessonBuilder): string {
  if (typeof event === 'object' && 'until' in event)
    return `This still waits when the experiment ends: ${goalOf(builder.check(event.until)).en}`;
  return 'This lasts until the experiment ends, so the later events never happen. Shorten it, or raise "length".';
}

function* setUp(local: LocalLab, lesson: Lesson, { files, setup }: Combination, builder: LessonBuilder): LabWork<void> {
  yield* local.run(perform(lesson, builder.actions(files), 'files', local.view));
  for (const [i, { action, index }] of setup.entries())
    try {
      const [result] = yield* local.run(perform(lesson, builder.actions([action]), `setup.${i}`, local.view));
      if (!result || result.exit === 0) continue;
      const what = say(failed, { exit: result.exit, line: errorLine(result.stderr || result.stdout) });
      throw new CombinationError('setup', index, `This fails with ${what.en}`);
    } catch (error) {
      if (!(error instanceof UnendedError)) throw error;
      const advice = error.what === endless ? ". If it waits for a service that isn't meant to start, add -d." : '';
      throw new CombinationError('setup', index, `This ${error.what.en}${advice}`);
    }
}
