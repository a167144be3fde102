import type { ImageConfig, Program } from '../../host/index.ts';
import { programs } from '../../programs/all.ts';
import { unemulatedIn, userland } from '../../programs/index.ts';
import { helping } from '../../programs/languages/help.ts';
import type { ImageOptions } from '../define.ts';
import { osRelease } from '../bases.ts';
import { execRest } from '../shared/daemon.ts';
import { appOf, programOf } from './app.ts';
import type { Release, Repository } from './repository.ts';
import { lazy } from '../../sim/index.ts';

/* Base images: distributions and programming languages. */

const shell = (base: ImageOptions['base'], size: number, Cmd: string[]): Omit<ImageOptions, 'tags' | 'created'> => ({
  base,
  layers: [size],
  config: { Cmd },
});

const centosNames: Readonly<Record<string, string>> = {
  '6': 'CentOS 6 (Final)',
  '7': 'CentOS Linux 7 (Core)',
  '8': 'CentOS Linux 8',
};

/** The output of `--version`. */
const versions: Readonly<Record<string, (version: string) => string>> = {
  python: (version) => `Python ${version}`,
  python3: (version) => `Python ${version}`,
  node: (version) => `v${version}`,
  go: (version) => `go version go${version} linux/amd64`,
  ruby: (version) => `ruby ${version}`,
  java: (version) => `openjdk ${version}`,
};

/**
 * The interpreter of a programming language that is not emulated: it prints its version, and runs a stand-in for any
 * program file.
 */
const refusing = (name: string, version = ''): Program =>
  function* (self) {
    if (self.argv.slice(1).some((word) => /\.(jar|war|rb|ru|class|java)$/.test(word)))
      return yield* programOf({ ...appOf(name, version, undefined, undefined), isStandIn: false })(self);
    const told = versions[name];
    if (told && /^(--?version|-V|-v|version)$/.test(self.argv[1] ?? '')) {
      yield* self.print(`${told(version)}\n`);
      return 0;
    }
    yield* self.printError(`${name}: not emulated by Swarmbox\n`);
    return 1;
  };

/** An entrypoint that passes flags to the image's interpreter, as in `docker run node --version`. */
const startingWith = (interpreter: string): Program =>
  function* (self) {
    const [script = '', ...args] = self.argv;
    if (args[0]?.startsWith('-')) self.argv = [script, interpreter, ...args];
    return yield* execRest(self);
  };

interface Language extends Omit<Repository, 'make' | 'variants'> {
  readonly variants?: string;
  readonly variable: string;
  readonly commands: string;
  readonly config: ImageConfig;
  readonly size: number;
  readonly user?: readonly [name: string, id: number];
}

const language = ({ variable, commands, config, size, user, ...repository }: Language): Repository => ({
  ...repository,
  make: ({ version, variant }: Release) => ({
    base: variant.includes('alpine') ? 'alpine' : 'debian',
    layers: variant.includes('alpine')
      ? [8_310_000, size / 12]
      : [116_500_000, variant.startsWith('slim') ? size / 10 : size],
    config: { ...config, Env: [`${variable}=${version}`, ...(config.Env ?? [])] },
    ...(user ? { user } : {}),
    files: {
      ...(user ? { [`/home/${user[0]}`]: { directory: true as const, uid: user[1], gid: user[1] } } : {}),
      '/usr/local/bin/docker-entrypoint.sh': startingWith(config.Cmd?.[0] ?? ''),
      ...Object.fromEntries(
        commands
          .split(' ')
          .map((name) => [`/usr/local/bin/${name}`, programs[name] ?? helping(refusing(name, version))]),
      ),
    },
  }),
});

/** The host's own client, which connects to the engine whose socket is mounted in the container. */
const dockerClient: Program = function* (self) {
  const client = self.host.root.files.program('/usr/bin/docker');
  return client ? yield* client(self) : 127;
};

const subcommands =
  /^(attach|build|builder|buildx|commit|compose|config|container|context|cp|create|diff|events|exec|export|history|image|images|import|info|inspect|kill|load|login|logout|logs|network|node|pause|plugin|port|ps|pull|push|rename|restart|rm|rmi|run|save|search|secret|service|stack|start|stats|stop|swarm|system|tag|top|unpause|update|version|volume|wait)$/;

/** The entrypoints of Docker's images accept the client's commands without its name: `docker run docker:cli ps`. */
const clientOr = (other: Program): Program =>
  function* (self) {
    const [first = ''] = self.argv.slice(1);
    if (first === '' || first.startsWith('-')) return yield* other(self);
    if (!subcommands.test(first)) return yield* execRest(self);
    self.argv = ['docker', ...self.argv.slice(1)];
    return yield* dockerClient(self);
  };

const dockerInDocker: Program = function* (self) {
  yield* self.printError(
    'mount: permission denied (are you root?)\nCould not mount /sys/kernel/security.\nSwarmbox does not emulate Docker in Docker; a real swarm cannot run it either, because its services are never privileged.\n',
  );
  return 1;
};

const yum = lazy(() => import('../../programs/packages/yum.ts'), 'main');
/** Package managers of Red Hat's distributions. */
const redHat = { '/usr/bin/dnf': yum, '/usr/bin/yum': yum };

export const bases: readonly Repository[] = [
  {
    name: 'centos',
    means: { latest: '8', centos7: '7', centos8: '8', centos6: '6' },
    make: ({ version }) => ({
      ...shell('debian', version === '7' ? 204_000_000 : 231_000_000, ['/bin/bash']),
      files: { ...osRelease('CentOS', version, centosNames[version] ?? ''), ...redHat },
    }),
  },
  {
    name: 'fedora',
    make: ({ version }) => ({
      ...shell('debian', 170_000_000, ['/bin/bash']),
      files: { ...osRelease('Fedora', version, `Fedora Linux ${version} (Container Image)`), ...redHat },
    }),
  },
  language({
    name: 'python',
    variable: 'PYTHON_VERSION',
    commands: 'python python3 pip pip3',
    config: { Cmd: ['python3'] },
    size: 900_000_000,
  }),
  language({
    name: 'node',
    means: { lts: '22', current: 'latest' },
    variable: 'NODE_VERSION',
    commands: 'corepack node npm npx yarn',
    config: { Entrypoint: ['docker-entrypoint.sh'], Cmd: ['node'] },
    user: ['node', 1000],
    size: 980_000_000,
  }),
  language({
    name: 'golang',
    variable: 'GOLANG_VERSION',
    commands: 'go gofmt',
    config: { Cmd: ['bash'], WorkingDir: '/go', Env: ['GOPATH=/go'] },
    size: 720_000_000,
  }),
  language({
    name: 'ruby',
    variable: 'RUBY_VERSION',
    commands: 'ruby irb gem bundle',
    config: { Cmd: ['irb'] },
    size: 880_000_000,
  }),
  language({
    name: 'openjdk',
    variable: 'JAVA_VERSION',
    commands: 'java javac jar jshell',
    config: { Cmd: ['jshell'], Env: ['JAVA_HOME=/usr/local/openjdk'] },
    size: 360_000_000,
  }),
  {
    name: 'nicolaka/netshoot',
    make: () => ({
      ...shell('debian', 488_000_000, ['zsh']),
      files: {
        ...userland(),
        ...unemulatedIn(
          '/usr/bin',
          'arping ctop fping grpcurl iftop iperf iperf3 ipset mtr ngrep nmap nping socat strace tcptraceroute tshark',
        ),
        ...Object.fromEntries(['ab', 'drill', 'telnet'].map((name) => [`/usr/bin/${name}`, programs[name]])),
        '/usr/bin/zsh': { link: 'bash' },
      },
    }),
  },
  {
    name: 'docker',
    make: ({ version, variant }) => {
      // Older images without `dind` contain the client, like those with `cli`.
      const isClient = variant.includes('cli') || (Number(version.split('.')[0]) < 23 && !variant.includes('dind'));
      return {
        base: 'alpine',
        layers: [8_310_000, isClient ? 180_000_000 : 360_000_000],
        config: {
          Entrypoint: [isClient ? 'docker-entrypoint.sh' : 'dockerd-entrypoint.sh'],
          Cmd: isClient ? ['sh'] : [],
          Env: [`DOCKER_VERSION=${version}`],
        },
        files: {
          '/usr/local/bin/docker': dockerClient,
          '/usr/local/bin/docker-entrypoint.sh': clientOr(execRest),
          '/usr/local/bin/dockerd-entrypoint.sh': clientOr(dockerInDocker),
        },
      };
    },
  },
];
