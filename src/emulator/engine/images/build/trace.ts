import type { BuildItem, BuildProgress, BuildStatus, BuildVertex } from '../../../api/index.ts';
import type { Chance, Clock } from '../../../sim/index.ts';
import type { Reporter, Task } from './report.ts';
import type { BuildStep } from './plan.ts';

const nothing = (): void => undefined;

/** Reports the progress of a build in BuildKit's format: vertices, their states and their output. */
export function traceReporter(clock: Clock, chance: Chance, push: (item: BuildItem) => void): Reporter {
  const send = (aux: BuildProgress): void => push({ id: 'moby.buildkit.trace', aux });
  const steps = new Map<BuildStep, BuildVertex>();
  let first = '';

  const vertexOf = (name: string): BuildVertex => {
    const digest = `sha256:${chance.hex('vertex', name)}`;
    first ||= digest;
    return { digest, name };
  };

  function taskOf(vertex: BuildVertex): Task {
    let started = clock.now;
    return {
      start: () => {
        started = clock.now;
        send({ vertexes: [{ ...vertex, started }] });
      },
      line: (id, { current, total = 0 } = { current: 0 }) => {
        let status = { id, vertex: vertex.digest, current, total, started: clock.now };
        const say = (more: Partial<BuildStatus> = {}): void =>
          send({ statuses: [{ ...status, timestamp: clock.now, ...more }] });
        say();
        return {
          grow: (bytes) => {
            status = { ...status, current: bytes };
            say();
          },
          end: () => say({ current: total || status.current, completed: clock.now }),
        };
      },
      print: (data) => send({ logs: [{ vertex: vertex.digest, data, timestamp: clock.now }] }),
      done: ({ cached, error } = {}) =>
        send({
          vertexes: [
            { ...vertex, started, completed: clock.now, ...(cached ? { cached } : {}), ...(error ? { error } : {}) },
          ],
        }),
    };
  }

  return {
    task: (title) => {
      const vertex = vertexOf(title);
      send({ vertexes: [vertex] });
      return taskOf(vertex);
    },
    expect: (all) => {
      for (const { step, label } of all) if (step.work) steps.set(step, vertexOf(label));
      send({ vertexes: [...steps.values()] });
    },
    stage: nothing,
    made: nothing,
    step: (step) => {
      const vertex = steps.get(step);
      return vertex ? taskOf(vertex) : silent;
    },
    warn: (warnings) => {
      if (warnings.length > 0) send({ warnings: warnings.map((short) => ({ vertex: first, short })) });
    },
  };
}

/** A task whose progress is not reported. */
export const silent: Task = {
  start: nothing,
  line: () => ({ grow: nothing, end: nothing }),
  print: nothing,
  done: nothing,
};
