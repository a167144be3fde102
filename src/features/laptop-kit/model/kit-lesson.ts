import { commandsOfStep, type LessonDocument } from '../../../lessons/model/document.ts';
import type { Action, Lesson, Step } from '../../../lessons/model/schema.ts';
import { startOf } from '../../../lessons/model/starts.ts';
import { substitutesIn, withSubstitutes, type Substitute } from './images.ts';
import { isWait, limitOfAction, limitOfStep, type Limit } from './limits.ts';
import { OperationWriter, type Operation } from './operations.ts';
import { setupOf, type KitFile, type Setup } from './setup-script.ts';
import { solutionTasks, visitorTasks, type Task } from './tasks.ts';

/* Derives from a lesson what it takes to repeat it on the kit. */

/** A step with neither a limit nor tasks works as written. */
export interface KitStep {
  readonly step: Step;
  /** Why it needs the emulator. With a `fault`, the learner still follows it; otherwise they skip it. */
  readonly limit: Limit | undefined;
  readonly setup: Setup | undefined;
  /** In order, beginning with running `setup`. */
  readonly tasks: readonly Task[];
}

export const isDifferent = ({ limit, tasks }: KitStep): boolean => limit !== undefined || tasks.length > 0;

export interface KitLesson {
  readonly hosts: readonly string[];
  readonly setup: Setup;
  /** Whether the set-up cuts long pauses short, so that the swarm's past is shorter than in the lesson. */
  readonly isShortened: boolean;
  /** The images that the kit replaces. Its scripts and steps already have the substitutes. */
  readonly substitutes: readonly Substitute[];
  readonly steps: readonly KitStep[];
}

/** Replaces a long pause in a lesson's set-up, which only gives the swarm a past. */
const shortPause = 'sleep 10';

class KitWriter extends OperationWriter {
  #operations: Operation[] = [];

  /** Performs actions, and returns all operations since the last call. */
  take(actions: readonly Action[]): Operation[] {
    for (const action of actions) this.perform(action);
    return this.#operations.splice(0);
  }

  protected add(operation: Operation): void {
    this.#operations.push(operation);
  }

  protected unsupported(what: string): Error {
    return new Error(`The kit has no operation for ${what}, and limits.ts doesn't say why.`);
  }
}

const pathsIn = (actions: readonly Action[]): string[] =>
  actions.flatMap((action) => (typeof action === 'object' && 'path' in action ? action.path : []));

/** What a lesson's set-ups write, by path. */
const writtenFiles = ({ setup = [], steps }: Lesson): Map<string, string> =>
  new Map(
    [...setup, ...steps.flatMap((step) => step.setup ?? [])].flatMap((action) =>
      typeof action === 'object' && 'type' in action && action.type === 'file.write'
        ? [[action.path, action.content] as const]
        : [],
    ),
  );

/**
 * How to take a lesson or a challenge on the kit, or the limit that keeps it from even beginning there.
 * @param document its text in any language, since they have the same commands. A challenge has none
 */
export function kitLesson(original: Lesson, document?: LessonDocument): KitLesson | Limit {
  if (original.own) return { kind: 'images' };
  const lesson = withSubstitutes(original);
  const files = writtenFiles(lesson);
  const limitOf = (action: Action): Limit | undefined => limitOfAction(lesson, action, files);
  const first = (lesson.setup ?? []).map((action) => (limitOf(action)?.kind === 'time' ? shortPause : action));
  const [blocking] = first.flatMap((action) => limitOf(action) ?? []);
  if (blocking) return blocking;

  const { hosts, swarm } = startOf(lesson.start);
  const names = hosts.map(({ name }) => name);
  const writer = new KitWriter(lesson);
  if (swarm) writer.formSwarm(swarm);
  const opening = writer.take(first);
  const setup = setupOf({
    folder: lesson.id,
    subject: `the ${lesson.kind ?? 'lesson'} "${lesson.title.en}"`,
    hosts,
    powered: names,
    operations: opening,
  });

  /** Visitors from the lesson's set-up arrive in the first step that the learner takes. */
  let earlier = first;
  /** The files that exist by now, and that the learner may have edited. */
  const written = new Set(pathsIn(first));
  const steps = lesson.steps.map((step): KitStep => {
    const limit = limitOfStep(lesson, step, files);
    if (limit && limit.kind !== 'fault') return { step, limit, setup: undefined, tasks: [] };
    const possible = (actions: readonly Action[] = []): Action[] => actions.filter((action) => !limitOf(action));
    const powered = writer.poweredHosts;
    const operations = writer.take(possible(step.setup));
    // The next set-up depends on which hosts the solution leaves running.
    writer.take(possible(step.solution.filter((action) => !isWait(action))));
    const own = operations.every(({ kind }) => kind === 'sleep' || kind === 'until')
      ? undefined
      : setupOf({
          folder: `${lesson.id}/steps/${step.id}`,
          subject: `the step "${step.title.en}"`,
          hosts,
          powered,
          after: { lesson: lesson.id, command: opening.length > 0 ? setup.command : undefined },
          operations,
        });
    const text = document?.steps.find(({ id }) => id === step.id);
    const shown = text ? commandsOfStep(text).map(({ line }) => line) : [];
    const tasks: Task[] = [
      ...(own ? [{ kind: own.asksForPower ? 'setupWithPower' : 'setup', command: own.command } as const] : []),
      ...operations.flatMap((each) =>
        each.kind === 'file' && written.has(each.path)
          ? { kind: 'replaces' as const, values: { path: each.path } }
          : [],
      ),
      ...visitorTasks(lesson, [...earlier, ...(step.setup ?? [])]),
      ...solutionTasks(lesson, { ...step, solution: possible(step.solution) }, shown),
    ];
    earlier = [];
    for (const path of pathsIn([...(step.setup ?? []), ...step.solution])) written.add(path);
    return { step, limit, setup: own, tasks };
  });
  const isShortened = first.some((action, i) => action !== lesson.setup![i]);
  return { hosts: names, setup, isShortened, substitutes: substitutesIn([original, document]), steps };
}

/** The scripts and files of a lesson and its steps. */
export const filesOf = ({ setup, steps }: KitLesson): KitFile[] =>
  [setup, ...steps.flatMap((step) => step.setup ?? [])].flatMap(({ files }) => files);
