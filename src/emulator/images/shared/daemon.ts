import { Errno, type Process, type Program, type Signal } from '../../host/index.ts';
import { wait, type Co } from '../../sim/index.ts';

/** Waits for one of the signals. Without this, PID 1 of a container ignores them. */
export function* untilSignal(self: Process, signals: readonly Signal[] = ['SIGTERM', 'SIGINT', 'SIGQUIT']): Co<Signal> {
  return yield* wait<Signal>((resume) => {
    for (const signal of signals) self.trap(signal, () => resume.value(signal));
    return undefined;
  });
}

/**
 * The line of an entrypoint on which it starts the command: dash and bash mention it in their error for a missing
 * program.
 */
const execLines: Readonly<Record<string, string>> = {
  nginx: '47',
  redis: '24',
  postgres: 'line 377',
  mysql: 'line 413',
};

/** Whether an entrypoint's `/bin/sh` is BusyBox's. */
const isAsh = ({ space }: Process): boolean => space.files.exists('/bin/busybox');

function notStarted(self: Process, why: string): string {
  const { env, argv } = self;
  const of =
    ['nginx', 'redis', 'mysql'].find((name) => env.has(`${name.toUpperCase()}_VERSION`)) ??
    (env.has('PG_VERSION') ? 'postgres' : '');
  const script = argv[0] ?? '';
  const line = execLines[of];
  const where = line === undefined ? 'exec' : isAsh(self) && /^\d/.test(line) ? `exec: line ${line}` : `${line}: exec`;
  return `${script.startsWith('/') ? script : (self.which(script) ?? script)}: ${where}: ${why}\n`;
}

/** Runs its arguments as a command and exits with its status, as `exec "$@"` does at the end of an entrypoint. */
export function* execRest(self: Process): Co<number> {
  const argv = self.argv.slice(1);
  const [command = ''] = argv;
  // BusyBox's `exec` has options, while dash's takes any word for a program.
  if (/^-./.test(command) && isAsh(self)) {
    yield* self.printError(notStarted(self, `illegal option ${command.slice(0, 2)}`));
    return 2;
  }
  let child: Process;
  try {
    child = self.spawn({ argv });
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    const why = error.code === 'ENOENT' ? 'not found' : error.message;
    yield* self.printError(notStarted(self, `${command}: ${why}`));
    return error.code === 'ENOENT' ? 127 : 126;
  }
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGQUIT'] as const) self.trap(signal, () => self.kill(child.pid, signal));
  return (yield* self.wait(child)).code;
}

/** Whether a server's entrypoint hands it options that come without a command. nginx's tries to run them (recording 200). */
export const passesOptions = ({ host }: Process, server: string): boolean =>
  server !== 'nginx' || host.olderRules?.has('containers are lenient') === true;

/** An entrypoint that runs `daemon` for its command, and any other command unchanged. */
export function entrypoint(command: string, daemon: Program): Program {
  return function* (self) {
    const asked = self.argv[1];
    const isOption = asked?.startsWith('-') === true || asked?.endsWith('.conf') === true;
    if (asked !== command && !(isOption && passesOptions(self, command))) return yield* execRest(self);
    self.argv = [...(asked === command ? [] : [command]), ...self.argv.slice(1)];
    return yield* daemon(self);
  };
}
