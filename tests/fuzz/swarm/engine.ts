import type { NodeDescription } from '../../../src/emulator/api/index.ts';
import {
  Channel,
  second,
  sleep,
  wait,
  type Chance,
  type Clock,
  type Co,
  type Micros,
} from '../../../src/emulator/sim/index.ts';
import {
  ControllerError,
  type Controller,
  type Executor,
  type Task,
  type TaskLogLine,
} from '../../../src/emulator/swarm/index.ts';

/** How tasks of an image behave. Durations are drawn for each task, between two limits. */
interface Behaviour {
  readonly prepare: readonly [Micros, Micros];
  readonly start: readonly [Micros, Micros];
  readonly stop: readonly [Micros, Micros];
  /** The task ends by itself after this time. */
  readonly ends?: { readonly after: readonly [Micros, Micros]; readonly code: number };
  readonly fault?: { readonly step: 'prepare' | 'start'; readonly message: string };
  /** The first attempt to prepare the task fails with a temporary error. */
  readonly hiccup?: boolean;
}

const healthy: Behaviour = { prepare: [10_000, 2 * second], start: [10_000, second], stop: [10_000, 2 * second] };

const behaviours = {
  steady: healthy,
  slow: { ...healthy, prepare: [5 * second, 20 * second], start: [second, 10 * second] },
  stubborn: { ...healthy, stop: [8 * second, 12 * second] },
  hiccup: { ...healthy, hiccup: true },
  crash: { ...healthy, ends: { after: [second / 2, 20 * second], code: 1 } },
  done: { ...healthy, ends: { after: [second / 2, 10 * second], code: 0 } },
  missing: { ...healthy, fault: { step: 'prepare', message: 'No such image: missing:latest' } },
  sick: { ...healthy, fault: { step: 'start', message: 'task: non-zero exit (137): unhealthy container' } },
} satisfies Record<string, Behaviour>;

export type Image = keyof typeof behaviours;
export const images = Object.keys(behaviours) as Image[];
/** Images whose tasks run until they are stopped. */
export const longRunning: ReadonlySet<string> = new Set<Image>(['steady', 'slow', 'stubborn', 'hiccup']);

/** The memory of each machine, in bytes. */
export const machineMemory = 2 * 1024 ** 3;

interface Container {
  readonly task: Task;
  state: 'created' | 'running' | 'exited';
  code: number;
  onEnd: (() => void) | undefined;
}

/** An engine without real containers: running a task only takes time. It remembers its containers when the daemon restarts. */
export class FuzzEngine implements Executor {
  readonly containers = new Map<string, Container>();
  readonly #clock: Clock;
  readonly #chance: Chance;
  readonly #hostname: string;
  readonly memory: number;

  constructor(clock: Clock, chance: Chance, hostname: string, memory: number) {
    this.#clock = clock;
    this.#chance = chance;
    this.#hostname = hostname;
    this.memory = memory;
  }

  get running(): Container[] {
    return [...this.containers.values()].filter(({ state }) => state === 'running');
  }

  describe(): NodeDescription {
    return {
      Hostname: this.#hostname,
      Platform: { Architecture: 'x86_64', OS: 'linux' },
      Resources: { NanoCPUs: 2e9, MemoryBytes: this.memory },
      Engine: { EngineVersion: '28.2.2', Plugins: [{ Type: 'Network', Name: 'overlay' }] },
      TLSInfo: { TrustRoot: '', CertIssuerSubject: '', CertIssuerPublicKey: '' },
    };
  }

  configure(): void {
    // Nothing to do: the tests read load-balancer addresses from the store.
  }

  /** Ends a container. */
  end(container: Container, code: number): void {
    if (container.state === 'exited') return;
    Object.assign(container, { state: 'exited', code });
    container.onEnd?.();
  }

  /** Ends all containers: the daemon stops, or the machine loses power. */
  halt(code: number): void {
    for (const container of this.containers.values()) {
      container.onEnd = undefined;
      this.end(container, code);
    }
  }

  *controller(task: Task): Co<Controller> {
    const image = (task.spec.ContainerSpec?.Image ?? 'steady').split(':')[0] as Image;
    const behaviour: Behaviour = behaviours[image];
    const pause = (kind: string, [low, high]: readonly [Micros, Micros]): Co<void> =>
      sleep(this.#clock, this.#chance.between(kind, task.id, low, high));
    const fail = (step: 'prepare' | 'start'): void => {
      if (behaviour.fault?.step === step) throw new ControllerError(behaviour.fault.message, { exitCode: 137 });
    };
    let hiccups = behaviour.hiccup ? 1 : 0;
    const { containers } = this;
    const start = (container: Container): void => {
      container.state = 'running';
      const { ends } = behaviour;
      if (ends)
        this.#clock.after(this.#chance.between('end', task.id, ...ends.after), () => this.end(container, ends.code));
    };
    const end = (code: number): void => {
      const container = containers.get(task.id);
      if (container) this.end(container, code);
    };
    return {
      *prepare() {
        yield* pause('prepare', behaviour.prepare);
        if (hiccups-- > 0) throw new ControllerError('registry does not answer', { temporary: true });
        fail('prepare');
        if (!containers.has(task.id)) containers.set(task.id, { task, state: 'created', code: 0, onEnd: undefined });
      },
      *start() {
        yield* pause('start', behaviour.start);
        fail('start');
        const container = containers.get(task.id);
        if (container?.state === 'created') start(container);
      },
      *wait() {
        const container = containers.get(task.id);
        if (container?.state === 'running')
          yield* wait<void>((resume) => {
            container.onEnd = () => resume.value();
            return () => (container.onEnd = undefined);
          });
        const code = container?.code ?? 255;
        if (code !== 0) throw new ControllerError(`task: non-zero exit (${String(code)})`, { exitCode: code });
      },
      *shutdown() {
        yield* pause('stop', behaviour.stop);
        end(137);
      },
      *remove() {
        end(137);
        containers.delete(task.id);
        yield* pause('remove', [100, 1000]);
      },
      update: () => undefined,
      containerStatus: () => {
        const container = containers.get(task.id);
        return {
          container: container && { id: `container-of-${task.id}`, pid: 1, exitCode: container.code },
          ports: [],
        };
      },
    };
  }

  logs(): Channel<TaskLogLine> {
    const channel = new Channel<TaskLogLine>();
    channel.close();
    return channel;
  }

  *leave(): Co<void> {
    this.halt(137);
    this.containers.clear();
    yield* sleep(this.#clock, 1000);
  }
}
