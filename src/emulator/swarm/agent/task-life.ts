import type { TaskState } from '../../api/index.ts';
import { run, second, sleep, WaitQueue, type Clock, type Co, type Routine } from '../../sim/index.ts';
import { ControllerError, type Controller } from '../executor.ts';
import type { Task, TaskStatus } from '../objects.ts';
import { atMost, before } from '../states.ts';
import type { SwarmEvent } from '../trace-events.ts';

/** The pause after a temporary failure, and after work that was broken off. */
const PAUSE = second;

interface TaskLifeOptions {
  readonly clock: Clock;
  readonly task: Task;
  /** The last known status. After a restart of the engine, the task continues from there. */
  readonly status: TaskStatus;
  readonly create: () => Co<Controller>;
  readonly onStatus: (status: TaskStatus) => void;
}

/** A task on its node: one coroutine takes it from its assignment to its end, and another one stops it before. */
export class TaskLife {
  readonly #o: TaskLifeOptions;
  #task: Task;
  #status: TaskStatus;
  /** Created when the task first has work for it. */
  #controller: Controller | undefined;
  #present: Routine | undefined;
  /** Whether the controller works, or is about to repeat its work. */
  #working = false;
  #stopping = false;
  readonly #wantedNow = new WaitQueue();

  constructor(options: TaskLifeOptions) {
    this.#o = options;
    this.#task = options.task;
    this.#status = options.status;
    options.clock.soon(() => {
      if (this.#mustStop) this.#stop();
      else if (!this.#stopping) this.#do(this.#live());
    });
  }

  /** Called when the task was assigned again, usually with another desired state. */
  update(task: Task): void {
    this.#task = task;
    this.#controller?.update(task);
    if (this.#mustStop) this.#stop();
    else this.#wantedNow.wake();
  }

  /** Leaves the task as it is: its container keeps running, but nothing is reported any more. */
  abandon(): void {
    this.#stopping = true;
    this.#present?.kill();
  }

  /** Removes everything that belongs to the task, after its end. */
  *remove(): Co<void> {
    this.abandon();
    yield* (yield* this.#control()).remove();
  }

  /** Stops the task within its grace period, and removes it. */
  *leave(): Co<void> {
    this.abandon();
    const controller = yield* this.#control();
    yield* controller.shutdown();
    yield* controller.remove();
  }

  get #mustStop(): boolean {
    return !this.#stopping && !before(this.#task.desiredState, 'shutdown') && before(this.#status.state, 'complete');
  }

  /** From the assignment to the end of the container. What the task has behind it already is passed over. */
  *#live(): Co<void> {
    if (this.#is('assigned')) this.#reach('accepted');
    if (this.#is('accepted')) this.#reach('preparing');
    if (this.#is('preparing')) {
      yield* this.#work((controller) => controller.prepare());
      this.#reach('ready', 'prepared');
    }
    // A task that takes the place of another one waits here until that has stopped.
    while (this.#is('ready') && atMost(this.#task.desiredState, 'ready')) yield* this.#wantedNow.sleep();
    if (this.#is('ready')) this.#reach('starting');
    if (this.#is('starting')) {
      yield* this.#work((controller) => controller.start());
      this.#reach('running', 'started');
    }
    if (this.#is('running')) {
      yield* this.#work((controller) => controller.wait());
      this.#reach('complete', 'finished');
    }
  }

  #stop(): void {
    this.#stopping = true;
    this.#present?.kill();
    this.#do(this.#shutDown(this.#working));
  }

  /** SwarmKit counts work that is broken off as a temporary failure: a running task reports itself, then all wait. */
  *#shutDown(breaksOff: boolean): Co<void> {
    if (breaksOff) {
      if (this.#is('running')) this.#report(this.#status);
      yield* sleep(this.#o.clock, PAUSE);
    }
    yield* this.#work((controller) => controller.shutdown());
    this.#reach('shutdown');
  }

  #do(work: Co<void>): void {
    const { clock } = this.#o;
    const traced = clock.trace?.activity<SwarmEvent>({ kind: 'agent', about: this.#task.id })(work);
    this.#present = run(clock, traced ?? work, (outcome) => {
      this.#working = false;
      if (outcome.ok) return;
      if (!(outcome.error instanceof ControllerError)) throw outcome.error;
      const { message, exitCode } = outcome.error;
      const state = before(this.#status.state, 'starting') ? 'rejected' : 'failed';
      this.#report({ ...this.#status, state, err: message }, exitCode);
    });
  }

  /** Lets the controller do something, again after each temporary failure. */
  *#work(work: (controller: Controller) => Co<void>): Co<void> {
    this.#working = true;
    for (;;) {
      try {
        yield* work(yield* this.#control());
        break;
      } catch (error) {
        if (!(error instanceof ControllerError && error.temporary)) throw error;
      }
      yield* sleep(this.#o.clock, PAUSE);
    }
    this.#working = false;
  }

  *#control(): Co<Controller> {
    if (this.#controller) return this.#controller;
    const task = this.#task;
    const controller = (this.#controller = yield* this.#o.create());
    if (this.#task !== task) controller.update(this.#task);
    return controller;
  }

  #is(state: TaskState): boolean {
    return this.#status.state === state;
  }

  #reach(state: TaskState, message: string = state): void {
    this.#report({ ...this.#status, state, message, err: '' });
  }

  #report(status: TaskStatus, exitCode?: number): void {
    const { container, ports } = this.#controller?.containerStatus() ?? { container: undefined, ports: [] };
    this.#status = {
      ...status,
      timestamp: this.#o.clock.now,
      container: container && exitCode !== undefined ? { ...container, exitCode } : container,
      ports,
    };
    this.#o.onStatus(this.#status);
  }
}
