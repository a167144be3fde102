import {
  Errno,
  type ExitStatus,
  type FileSystem,
  type OpenFile,
  type Space,
  type Tree,
  type TreeSource,
} from '../../../host/index.ts';
import { sourceOf } from '../../../host/archives/tar-files.ts';
import { wait, type Co } from '../../../sim/index.ts';
import { withLayers } from '../../containers/changes.ts';
import { Container } from '../../containers/container.ts';
import { environmentOf, userOf } from '../../containers/environment.ts';
import { etcFiles, mountEtcFiles } from '../../containers/etc-files.ts';
import { Log } from '../../containers/log.ts';
import { diskDevice } from '../../containers/mounts.ts';
import { closedFile, sinkFile } from '../../containers/streams.ts';
import type { Daemon } from '../../daemon.ts';
import { planEndpoint } from '../../networks/network.ts';
import { plugIn } from '../../networks/sandbox.ts';
import type { RemoteImage } from '../registry.ts';
import { resolved } from './config.ts';
import type { Mount } from './mounts.ts';

/** What a RUN instruction starts, with its surroundings. */
export interface Command {
  readonly argv: readonly string[];
  readonly env: readonly string[];
  readonly cwd: string;
  readonly user: string;
  /** The network mode: `default`, `host` or `none`. */
  readonly network: string;
  /** Lines for /etc/hosts, as `name:address`. */
  readonly hosts: readonly string[];
  /** Programs that exist below /dev while the command runs: the here-documents of RUN that begin with `#!`. */
  readonly scripts: Readonly<Record<string, string>>;
  readonly mounts: readonly Mount[];
}

/** The host name of BuildKit's containers. */
const hostname = 'buildkitsandbox';

/**
 * Runs a command on a file system, in a container that `docker ps` does not list, and returns the changed files.
 * @param bound the files for its bind mounts
 * @param print called with each complete line of the output
 * @throws Error for a user that the image does not have
 */
export function* runCommand(
  daemon: Daemon,
  source: TreeSource,
  command: Command,
  bound: ReadonlyMap<Mount, FileSystem>,
  print: (line: string) => void,
): Co<{ source: TreeSource; code: number }> {
  const sandbox = sandboxOf(daemon, source, command);
  const leave = connect(daemon, sandbox, command.network);
  const { id, root } = sandbox;
  const space = daemon.host.createSpace({ id, hostname, root, hostNetwork: command.network === 'host' });
  sandbox.space = space;
  plugIn(daemon, sandbox, space);
  mountEtcFiles(daemon, sandbox, space);
  const stubs = command.mounts.flatMap((mount) => mountOn(daemon, space.files, mount, bound.get(mount)));
  for (const [path, content] of Object.entries(command.scripts))
    space.files.writeFile(path, content, { parents: true, mode: 0o755 });
  const output = new Lines(print);
  const end = (): void => {
    space.destroy();
    leave();
  };
  const status = yield* wait<ExitStatus | Error>((resume) => {
    start(sandbox, space, command, output, resume.value);
    return end;
  });
  output.end();
  end();
  if (status instanceof Error) throw status;
  return { source: leftBy(daemon, source, sandbox, stubs), code: status.code };
}

/** Starts the command. `end` is called with the exit status, or with the reason why the command could not start. */
function start(
  sandbox: Container,
  space: Space,
  command: Command,
  output: Lines,
  end: (status: ExitStatus | Error) => void,
): void {
  const [name = ''] = command.argv;
  try {
    const user = userOf(space, command.user);
    if (!space.files.exists(command.cwd)) space.files.mkdir(command.cwd, { parents: true });
    space.start({
      argv: command.argv,
      cwd: command.cwd,
      user,
      env: environmentOf(sandbox, user),
      files: new Map([
        [0, closedFile],
        [1, output.file('stdout')],
        [2, output.file('stderr')],
      ]),
      onExit: end,
    });
  } catch (error) {
    if (!(error instanceof Errno)) return end(error as Error);
    // BuildKit shows runc's error as output of the step.
    const why = error.code === 'ENOENT' ? `stat ${name}: no such file or directory` : error.message.toLowerCase();
    output.write(
      'stderr',
      `runc run failed: unable to start container process: error during container init: exec: "${name}": ${name.includes('/') || error.code !== 'ENOENT' ? why : 'executable file not found in $PATH'}\n`,
    );
    end({ code: 1, signal: undefined });
  }
}

function sandboxOf(daemon: Daemon, source: TreeSource, command: Command): Container {
  const id = daemon.chance.hex('build', daemon.host.name);
  const places = Object.fromEntries(etcFiles.map((path) => [path, '']));
  const remote: RemoteImage = {
    definition: { repository: '', tags: [], config: {}, files: () => source },
    id: '',
    digest: '',
    size: 0,
    layers: [],
  };
  return new Container({
    id,
    name: '',
    created: daemon.clock.now,
    image: { remote, id: '', created: daemon.clock.now, tags: new Set(), digests: new Set() },
    config: {
      Hostname: hostname,
      Domainname: '',
      User: command.user,
      AttachStdin: false,
      AttachStdout: false,
      AttachStderr: false,
      Tty: false,
      OpenStdin: false,
      StdinOnce: false,
      Image: '',
      WorkingDir: command.cwd,
      Labels: {},
      Env: [...command.env],
      Cmd: [...command.argv],
      Entrypoint: null,
      ExposedPorts: {},
      Volumes: null,
    },
    hostConfig: { ExtraHosts: [...command.hosts] },
    mounts: [],
    log: new Log(daemon.host, undefined),
    task: undefined,
    root: daemon.host.makeTree({ ...places, ...source }),
  });
}

/** Connects the container to the default bridge or to no network. Returns a function that disconnects it. */
function connect(daemon: Daemon, sandbox: Container, network: string): () => void {
  const bridge = network === 'default' ? daemon.networks.named('bridge') : undefined;
  const endpoint = planEndpoint(bridge ?? { name: network, id: '' });
  sandbox.endpoints.set(endpoint.network, endpoint);
  if (!bridge) return () => undefined;
  daemon.networks.allocate(bridge, sandbox.id, '', endpoint);
  return () => daemon.networks.release(sandbox.id, endpoint);
}

/** The files after the command, without those that existed only while it ran. */
function leftBy(daemon: Daemon, before: TreeSource, sandbox: Container, stubs: readonly string[]): TreeSource {
  const left = new Map(Object.entries(withLayers(daemon, sandbox, (files) => sourceOf(files))));
  for (const path of ['/dev', '/proc', ...etcFiles]) if (!(path in before)) left.delete(path);
  for (const stub of stubs) {
    const entry = left.get(stub);
    const written = typeof entry === 'object' && 'content' in entry && entry.content !== '';
    if (!written && ![...left.keys()].some((path) => path.startsWith(`${stub}/`))) left.delete(stub);
  }
  return Object.fromEntries(left);
}

/**
 * Mounts a cache, other files or an empty directory. Returns the paths that were created as mount points, the innermost
 * first.
 */
function mountOn(daemon: Daemon, files: FileSystem, mount: Mount, from: FileSystem | undefined): string[] {
  const { type, source, target, readOnly, uid, gid, mode } = mount;
  const stubs: string[] = [];
  for (let path = target; path !== '' && !files.exists(path); path = path.slice(0, path.lastIndexOf('/')))
    stubs.push(path);
  const path = from?.realpath(resolved('/', source)) ?? '';
  if (stubs.length > 0 && from && from.stat(path).kind !== 'directory') files.writeFile(target, '', { parents: true });
  else if (stubs.length > 0) files.mkdir(target, { parents: true });
  const tree = from ? from.subtree(path) : type === 'cache' ? cacheOf(daemon, source) : daemon.host.emptyTree(0o1777);
  files.mount({ ...diskDevice, target, readOnly, tree });
  if (type === 'cache' && (uid || gid)) files.chown(target, uid, gid);
  if (type === 'cache' && mode !== undefined) files.chmod(target, mode);
  return stubs;
}

const caches = new WeakMap<Daemon, Map<string, Tree>>();

/** The directory of `RUN --mount=type=cache,id=…`, which later builds use again. */
function cacheOf(daemon: Daemon, name: string): Tree {
  const known = caches.get(daemon) ?? new Map<string, Tree>();
  caches.set(daemon, known);
  const tree = known.get(name) ?? daemon.host.emptyTree();
  known.set(name, tree);
  return tree;
}

/** Splits output into complete lines. */
class Lines {
  readonly #print: (line: string) => void;
  readonly #rest = { stdout: '', stderr: '' };

  constructor(print: (line: string) => void) {
    this.#print = print;
  }

  file(stream: 'stdout' | 'stderr'): OpenFile {
    return sinkFile(stream, ({ data }) => this.write(stream, data), new Set());
  }

  write(stream: 'stdout' | 'stderr', data: string): void {
    const lines = (this.#rest[stream] + data).split('\n');
    this.#rest[stream] = lines.pop() ?? '';
    for (const line of lines) this.#print(line);
  }

  end(): void {
    for (const rest of Object.values(this.#rest)) if (rest !== '') this.#print(rest);
  }
}
