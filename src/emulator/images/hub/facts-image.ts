import type { ImageConfig, ImageUse, OwnImage, TreeSource } from '../../host/index.ts';
import { shellOf } from '../../bash/main.ts';
import { programs } from '../../programs/all.ts';
import { second } from '../../sim/index.ts';
import type { ImageOptions } from '../define.ts';
import type { App } from './app-programs.ts';
import { appOf, programOf } from './app.ts';
import { checkedWith, scriptOf, wantedBy } from './commands.ts';
import { factsOf, STAND_IN, type Facts, type HealthCheck } from './facts.ts';
import { logs } from './logs.ts';
import { placesOf } from './places.ts';
import type { Release } from './tags.ts';

/* Builds images from the facts in the table, or without any facts. */

/** Bytes of each base. */
const bases = { alpine: 8_310_000, busybox: 4_280_000, debian: 74_800_000, scratch: 0 } as const;

const seconds: Readonly<Record<string, number>> = { ms: 0.001, s: 1, m: 60, h: 3600 };
const nanoseconds = (text: string | undefined): number =>
  [...(text ?? '').matchAll(/([\d.]+)(ms|s|m|h)/g)].reduce(
    (sum, [, count, unit = 's']) => sum + Number(count) * (seconds[unit] ?? 1) * second * 1000,
    0,
  );

function healthOf({ test, retries, ...times }: HealthCheck): NonNullable<ImageConfig['Healthcheck']> {
  const spans = [
    ['Interval', times.interval],
    ['Timeout', times.timeout],
    ['StartPeriod', times.startPeriod],
    ['StartInterval', times.startInterval],
  ] as const;
  return {
    Test: [...test],
    ...Object.fromEntries(
      spans.filter(([, text]) => text !== undefined).map(([name, text]) => [name, nanoseconds(text)]),
    ),
    ...(retries === undefined ? {} : { Retries: retries }),
  };
}

/** Programs that users expect in any image, for images with unknown content. */
const everyday =
  'curl wget nc ps top free kill ping ip ifconfig netstat ss nslookup dig jq openssl less vi tini dumb-init watch uptime'.split(
    ' ',
  );

/** The path of a program that a configuration names. */
const placeOf = (name: string, workdir = '/'): string => {
  if (name.startsWith('/')) return name;
  return name.includes('/')
    ? `${workdir === '/' ? '' : workdir}/${name.replace(/^\.\//, '')}`
    : `/usr/local/bin/${name}`;
};

/** Inserts the version where the table has a placeholder. */
function filledIn(text: string, version: string): string {
  const [major = '', minor = ''] = version.split('.');
  return text.replace('{version}', version).replace('{minor}', `${major}.${minor}`).replace('{major}', major);
}

function filesOf(app: App, facts: Facts | undefined, image: string, use: ImageUse | undefined): TreeSource {
  const own = programOf(app);
  const { entrypoint, cmd, workdir, tools = [], healthcheck } = facts ?? {};
  const main = filledIn((entrypoint ?? cmd ?? [])[0] ?? STAND_IN, app.version);
  // After an entrypoint, the command may be a folder for its data.
  const isFolder = (word: string): boolean =>
    [workdir, ...(facts?.volumes ?? [])].some((path) => `${path ?? ''}/`.startsWith(`${word}/`));
  // Users' own scripts start the same programs as the entrypoint: `exec minio server`.
  const started = [...(entrypoint ?? []).slice(1), ...(cmd ?? []).slice(0, 1)].filter(
    (word) => /^[\w./-]*\w$/.test(word) && !word.startsWith('-') && !Object.hasOwn(programs, word) && !isFolder(word),
  );
  const checks = healthcheck
    ? wantedBy(
        {
          command: [],
          env: [],
          labels: {},
          ports: [],
          hostNetwork: false,
          workdir: workdir ?? '/',
          user: '',
          health: healthcheck.test,
        },
        image,
      )
    : [];
  const listed = tools.flatMap((tool) => tool.split(' ')[0] ?? []);
  const checkers = healthcheck ? checkedWith(healthcheck.test) : [];
  const system = [...(facts?.read ? [] : everyday), ...listed, ...checkers];
  const emulated = system.filter(
    (name) => Object.hasOwn(programs, name) && !/^(node|npm|npx|yarn|python3?|pip3?|go)$/.test(name),
  );
  const others = [
    ...listed.filter((name) => !emulated.includes(name) && !/^(ba)?sh$/.test(name)),
    ...(facts?.read ? [] : ['gosu', 'su-exec']),
  ];
  const wanted = use ? wantedBy(use, image, facts?.read) : [];
  return {
    ...(facts ? placesOf(facts, app.isStandIn ? undefined : ownerOf(facts.user)) : {}),
    ...(listed.includes('bash') || !facts?.read ? { '/usr/bin/bash': shellOf('bash') } : {}),
    ...Object.fromEntries(emulated.map((name) => [`/usr/bin/${name}`, programs[name]])),
    ...Object.fromEntries([...others, ...started, ...checks, ...wanted].map((name) => [placeOf(name, workdir), own])),
    ...(facts?.read || !use
      ? {}
      : Object.fromEntries(
          scriptOf(use.command).map((name) => [
            placeOf(`./${name}`.replace('.//', '/'), use.workdir),
            `exec ${placeOf(main, workdir)} "$@"\n`,
          ]),
        )),
    [placeOf(main, workdir)]: own,
  };
}

/** The user that the image adds, if its configuration names one. */
const userIn = (user = ''): ImageOptions['user'] => {
  const [name = ''] = user.split(':');
  return name === '' || /^(\d+|root|nobody|daemon|www-data)$/.test(name) ? undefined : [name, 1000];
};

const ownerOf = (user = ''): number => {
  const [name = ''] = user.split(':');
  if (/^\d+$/.test(name)) return Number(name);
  return name === 'nobody' ? 65534 : (userIn(user)?.[1] ?? 0);
};

/** Builds an image from the facts about it, or a stand-in where there are none. */
export function imageOf(
  name: string,
  about: Facts | undefined,
  { version, variant }: Release,
  own?: OwnImage,
): Omit<ImageOptions, 'tags' | 'created'> {
  const facts = about && factsOf(about, version, variant);
  const {
    entrypoint,
    cmd,
    env = {},
    ports: known = [],
    volumes,
    workdir,
    user,
    stopSignal,
    healthcheck,
    sizeMB = 180,
  } = facts ?? {};
  const ports = own?.port === undefined ? known : [own.port].flat().map((port) => `${port}/tcp`);
  const base = facts?.base === 'rhel' || facts?.base === undefined ? 'debian' : facts.base;
  const fill = (text: string): string => filledIn(text, version);
  const isStandIn = !entrypoint && !cmd;
  const account = userIn(user);
  const size = Math.max(sizeMB * 1_000_000, bases[base] + 1_000_000);
  return {
    base,
    layers: base === 'scratch' ? [size] : [bases[base], size - bases[base]],
    config: {
      ...(isStandIn ? { Entrypoint: [STAND_IN], WorkingDir: '/app' } : {}),
      ...(entrypoint ? { Entrypoint: entrypoint.map(fill) } : {}),
      ...(cmd ? { Cmd: cmd.map(fill) } : {}),
      ...(Object.keys(env).length > 0
        ? { Env: Object.entries(env).map(([key, value]) => `${key}=${fill(value)}`) }
        : {}),
      ...(ports.length > 0 ? { ExposedPorts: ports.map((port) => port.split(' ')[0] ?? '') } : {}),
      ...(volumes ? { Volumes: volumes.map(fill) } : {}),
      ...(workdir === undefined ? {} : { WorkingDir: workdir }),
      ...(user === undefined ? {} : { User: user }),
      ...(stopSignal === undefined ? {} : { StopSignal: stopSignal }),
      ...(healthcheck ? { Healthcheck: healthOf(healthcheck) } : {}),
      ...(isStandIn
        ? {
            Labels: {
              'swarmbox.stand-in': `Swarmbox does not know what is in ${name}: a stand-in answers in its place`,
            },
          }
        : {}),
    },
    ...(account ? { user: account } : {}),
    anyUser: facts?.read !== true,
    files: (use) => filesOf(appOf(name, version, facts, use, { ...logs[name], own }), facts, name, use),
  };
}
