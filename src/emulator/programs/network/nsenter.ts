import { Errno, type Process, type Space } from '../../host/index.ts';
import type { Netns } from '../../net/index.ts';
import type { Co } from '../../sim/index.ts';
import { Failure, NotEmulated, program, readOptions } from '../shared/options.ts';
import { isCapable } from './privilege.ts';

function processAt(self: Process, pid: string, kind: string): Process {
  const found = self.space.processes.get(Number(pid));
  if (found && self.user.uid === 0) return found;
  throw new Failure(`cannot open /proc/${pid}/ns/${kind}: ${new Errno(found ? 'EACCES' : 'ENOENT').message}`);
}

/** The network namespace that a file stands for. */
export function namespaceAt(self: Process, path: string): Netns {
  const [, pid] = /^\/proc\/(\d+)\/ns\/net$/.exec(self.resolve(path)) ?? [];
  if (pid) return processAt(self, pid, 'net').space.plug;
  try {
    const { namespace } = self.disk.stat(self.resolve(path));
    if (namespace) return namespace;
  } catch (error) {
    throw error instanceof Errno ? new Failure(`cannot open ${path}: ${error.message}`) : error;
  }
  throw new Failure("reassociate to namespace 'ns/net' failed: Invalid argument");
}

/** Runs a command in other namespaces. The real program becomes that command, so signals are passed on to it. */
export function* runIn(self: Process, space: Space, argv: readonly string[]): Co<number> {
  if (space !== self.space && !isCapable(self, 'SYS_ADMIN'))
    throw new Failure("reassociate to namespace 'ns/net' failed: Operation not permitted");
  const isForeign = space.processes !== self.space.processes;
  let child: Process;
  try {
    child = self.spawn({ argv, space, cwd: isForeign ? '/' : self.cwd });
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    throw new Failure(`failed to execute ${argv[0]}: ${error.message}`, error.code === 'ENOENT' ? 127 : 126);
  }
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) self.trap(signal, () => child.signal(signal));
  return (yield* self.wait(child)).code;
}

/** Enters a network namespace, or all namespaces of a container. */
export const main = program(function* (self) {
  // No program here uses System V IPC.
  const options = yield* readOptions(self, 't|target= n|net=? m|mount u|uts p|pid a|all', {
    stop: true,
    inert: 'i|ipc',
  });
  const pid = options.value('t');
  if (pid !== undefined && !/^\d+$/.test(pid)) throw new Failure(`failed to parse pid: '${pid}'`);
  const target = (kind: string): Space => {
    if (pid === undefined) throw new Failure(`neither filename nor target pid supplied for ns/${kind}`);
    return processAt(self, pid, kind).space;
  };
  const others = (['m', 'u', 'p'] as const).filter((name) => options.has(name) || options.has('a')).length;
  if (others % 3 !== 0)
    throw new NotEmulated('entering only some of the mount, UTS and PID namespaces', 'Use -n alone, or -a.');
  const base = others > 0 ? target('mnt') : self.space;
  const file = options.value('n');
  const plug = file
    ? namespaceAt(self, file)
    : options.has('n') || options.has('a')
      ? target('net').plug
      : self.space.plug;
  const argv =
    options.operands.length > 0
      ? options.operands
      : [self.env.get('SHELL') ?? (self.space.base === self.host.root ? '/bin/bash' : '/bin/sh')];
  return yield* runIn(self, plug === base.plug ? base : base.inNetwork(plug), argv);
});
