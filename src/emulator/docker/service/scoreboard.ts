import type { Service, Task } from '../../api/index.ts';
import { Failure } from '../failure.ts';
import type { ProgressStep } from '../progress.ts';
import { finders, numberOf } from './places.ts';

/** With more places than this there is only a line for all of them. */
const MOST_LINES = 20;
/** Longer errors would take two lines on a narrow terminal. */
const LONGEST_ERROR = 75;

/** A task's line: its error, or its state with a bar. */
function taskLine(id: string, { Status: { Err, State } }: Task, last: number): ProgressStep {
  if (!Err) return { id, action: State.padEnd(9), current: numberOf(State), total: last };
  const error = Err.replaceAll('\n', ' ');
  return { id, action: error.length > LONGEST_ERROR ? `${error.slice(0, LONGEST_ERROR - 1)}…` : error };
}

/** A number with room for as many digits as the highest one has. */
const padded = (number: number, highest: number): string => String(number).padStart(String(highest).length);

/** The lines for all places of a job. */
function jobLines({ Spec: { Mode } }: Service, total: number, complete: number, active: number): ProgressStep[] {
  const action = `${padded(complete, total)} out of ${total} complete`;
  const all: ProgressStep = { id: 'job progress', action, current: complete, total };
  if (!Mode.ReplicatedJob) return [all];
  const { MaxConcurrent: most = 0 } = Mode.ReplicatedJob;
  const allowed = padded(Math.min(total - complete, most), most);
  return [all, { id: 'active tasks', action: `${padded(active, most)} out of ${allowed} tasks` }];
}

const RUNNING = numberOf('running');
const COMPLETE = numberOf('complete');
const mayRun = ({ DesiredState, Status }: Task): boolean =>
  numberOf(DesiredState) <= RUNNING && numberOf(Status.State) <= RUNNING;

/**
 * Keeps the score of one service. Each call returns the lines that have to be drawn, and whether the service is done: a task
 * runs in every place or, for a job, has completed there.
 */
export function scoreboard({
  Spec: { Mode },
}: Service): (
  service: Service,
  tasks: readonly Task[],
  activeNodes: ReadonlySet<string>,
  isRollback: boolean,
) => { steps: ProgressStep[]; done: boolean } {
  const mode = (Object.keys(finders) as (keyof typeof finders)[]).find((name) => Mode[name]);
  if (!mode) throw new Failure('unrecognized service mode');
  const find = finders[mode]();
  const isJob = mode.endsWith('Job');
  const last = isJob ? COMPLETE : RUNNING;
  let hasBegun = false;
  /** All tasks of the service run: nothing is drawn until one does not. */
  let isStill = false;

  return (service, tasks, activeNodes, isRollback) => {
    const isUp = ({ NodeID }: Task): boolean => isJob || !NodeID || activeNodes.has(NodeID);
    const places = find(service, tasks, isUp);
    if ('waitsFor' in places)
      return {
        steps: [{ id: isJob ? 'job progress' : 'overall progress', action: `waiting for ${places.waitsFor}` }],
        done: false,
      };
    const { total } = places;
    const sum = (reached: number, active: number): ProgressStep[] => {
      if (isJob) return jobLines(service, total, reached, active);
      const what = isRollback ? 'rolling back update: ' : '';
      return [{ id: 'overall progress', action: `${what}${reached} out of ${total} tasks` }];
    };
    const steps: ProgressStep[] = [];
    if (!hasBegun) {
      steps.push(...sum(0, 0));
      if (mode.startsWith('Replicated') && total <= MOST_LINES)
        for (let i = 1; i <= total; i++) steps.push({ id: `${i}/${total}`, action: ' ' });
      hasBegun = true;
    }
    if (places.tasks.some(([, { Status }]) => Status.State !== 'running')) isStill = false;
    const shown = places.tasks.filter(([, task]) => isUp(task));
    const reached = shown.filter(([, task]) => numberOf(task.Status.State) === last && (isJob || mayRun(task))).length;
    if (!isStill) {
      if (total <= MOST_LINES)
        for (const [line, task] of shown)
          if (line !== '' && (isJob || task.Status.Err || mayRun(task))) steps.push(taskLine(line, task, last));
      steps.push(...sum(reached, shown.filter(([, { Status }]) => numberOf(Status.State) < COMPLETE).length));
    }
    const done = reached === total;
    isStill ||= done && !isJob;
    return { steps, done };
  };
}
