import { describe, expect, it } from 'vitest';
import { convert, folderOf, isOpen } from '../../../../../src/features/rehearsal/model/convert/index.ts';
import { changeWords } from '../../../../../src/features/rehearsal/model/convert/words/changes.ts';
import published from '../../../repository/published-steps.json' with { type: 'json' };
import { converted, shop, shopChoices } from './project.ts';

const pinned = { placement: { constraints: ['node.labels.shop.data == true'] } };

describe('a converted project', () => {
  const { stack, file, files, open, changes, published: shown, variables } = converted(shop, { choices: shopChoices });
  const { web, migrate, db, proxy } = stack.services;

  it('is ready, with its override and without its inactive profile', () => {
    expect(open).toEqual([]);
    expect(Object.keys(stack.services).sort()).toEqual(['db', 'migrate', 'proxy', 'web']);
    expect(proxy?.['ports']).toEqual(['80:80']);
    expect(changes.find(({ kind }) => kind === 'other-files')?.what.en).toMatch(/: compose.prod.yaml.$/);
  });

  it('keeps comments and variables, with the values that Compose gave them', () => {
    expect(file('stack.yml')).toMatch(/# The shop[^]*# one for each core/);
    expect(web?.['command']).toEqual(['serve', '--workers', '${WORKERS:-2}']);
    expect(variables).toMatchObject({ WORKERS: '4', STACK_ENV_GREETING: 'Hello, world' });
  });

  it('has passwords and keys only in private files', () => {
    expect(shown).not.toMatch(/tr0ub4dor|the key of/);
    expect(files.filter(({ isPrivate }) => isPrivate).map(({ path }) => path)).toEqual([
      'stack.yml',
      'variables.sh',
      'steps.sh',
      'configs/proxy-nginx-conf',
      'configs/proxy-site-key',
    ]);
    expect(file('stack.yml')).not.toContain('tr0ub4dor');
  });

  it('asks about a loopback port, even behind a variable, and says where it was', () => {
    expect(db?.['ports']).toBeUndefined();
    expect(changes.find(({ kind }) => kind === 'bound-port')).toMatchObject({
      service: 'db',
      place: { file: 'compose.yaml', line: 26 },
    });
  });

  it('keeps the data in its volume and on its node, with one writer at a time', () => {
    expect(stack.volumes).toEqual({ data: { name: 'shop_data' } });
    expect(db?.deploy).toMatchObject({ ...pinned, update_config: { order: 'stop-first' } });
    expect(web?.deploy).toMatchObject({ update_config: { order: 'start-first' } });
  });

  it('runs a migration once', () => {
    expect(migrate?.deploy).toMatchObject({ mode: 'replicated-job', restart_policy: { condition: 'on-failure' } });
  });

  it("has the app's commands in order", () => {
    const commands = [
      'docker swarm init',
      'docker node update --label-add shop.data=true',
      '>> "${STACK_PROJECT}/.dockerignore"',
      '--target app \\\n  --build-arg MODE="${STACK_ENV_MODE}"',
      'docker push',
      'steps.sh check',
      'steps.sh cutover',
      'docker stack deploy',
      'docker stack ps',
      'steps.sh finish',
      'steps.sh back-up',
      'docker push',
      '--image "${STACK_REGISTRY}/shop:${STACK_RELEASE}" shop_migrate',
      'docker stack deploy',
      '> release.txt',
      'cp previous-release.txt release.txt',
      'steps.sh restore',
      'steps.sh back\n',
    ];
    let rest = file('DEPLOY.md');
    for (const command of commands) {
      expect(rest).toContain(command);
      rest = rest.slice(rest.indexOf(command) + command.length);
    }
  });

  it('is the same for files that were saved on Windows', () => {
    const saved = (text: string) => new TextEncoder().encode(`\uFEFF${text.replaceAll('\n', '\r\n')}`);
    const other = converted(
      { ...shop, 'compose.yaml': saved(shop['compose.yaml']), '.env': saved(shop['.env']) },
      { choices: shopChoices },
    );
    expect([other.file('stack.yml'), other.variables]).toEqual([file('stack.yml'), variables]);
  });
});

it("only excludes the result from a build's context if it's inside", () => {
  const { directory } = folderOf('shop', {});
  expect(converted(shop, { out: `${directory}/deploy/swarm` }).file('DEPLOY.md')).toContain('grep -qsxF deploy/swarm');
  expect(converted(shop, { out: '/srv/swarm' }).file('DEPLOY.md')).not.toMatch(/>> .*\.dockerignore/);
});

it.each([
  ['files:/app/uploads', 'stop-first'],
  ['./app.conf:/etc/app.conf', 'stop-first'],
  ['"files:/app/uploads:ro"', 'start-first'],
])('never lets two tasks write to one mount: %s', (volumes, order) => {
  const { stack, kinds } = converted(
    `services: { app: { build: ., ports: ["80:80"], volumes: [${volumes}] } }\nvolumes: { files: }`,
  );
  expect(stack.services['app']?.deploy).toMatchObject({ ...pinned, update_config: { order } });
  expect([kinds.includes('all-pinned'), converted(shop).kinds.includes('all-pinned')]).toEqual([true, false]);
});

it.each([
  ['v3.6', '', { 'traefik.swarm.lbswarm': 'true' }],
  ['v3.1', '', { 'traefik.docker.lbswarm': 'true' }],
  ['v2.11', '', { 'traefik.docker.lbswarm': 'true' }],
  ['v3.6', ', traefik.http.services.a.loadbalancer.sticky.cookie=true', {}],
])('has Traefik %s send requests to the VIP, unless sessions are sticky: %j', (version, sticky, expected) => {
  const { stack } = converted(`services:
  proxy: { image: "traefik:${version}", command: [--providers.docker], volumes: ["/var/run/docker.sock:/var/run/docker.sock"] }
  app: { build: ., expose: [80], labels: [traefik.enable=true${sticky}] }`);
  const labels = Object.entries(stack.services['app']!.deploy['labels'] as object);
  expect(Object.fromEntries(labels.filter(([key]) => key.endsWith('lbswarm')))).toEqual(expected);
});

it("doesn't upgrade an app with data during the move", () => {
  const images = (more: string): unknown[] =>
    Object.values(converted(`services: { app: { image: "wger/server:latest" }${more} }`).stack.services).map(
      ({ image }) => image,
    );
  expect(images(', db: { image: "postgres:16" }')).toEqual([
    'wger/server:latest${STACK_DIGEST_APP:-}',
    'postgres:16${STACK_DIGEST_DB:-}',
  ]);
  expect(images('')).toEqual(['wger/server:latest']);
});

it('keeps comments with their labels, and drops those of a list that was replaced', () => {
  const { file } = converted(
    {
      'compose.yaml': `services:
  app:
    image: a:1
    command:
      # Debugging
      - --debug
    labels:
      # Public
      - traefik.enable=true`,
      'compose.override.yaml': 'services: { app: { command: [--quiet] } }',
    },
    { choices: { traefik: 'swarm-provider' } },
  );
  expect(file('stack.yml')).toMatch(/# Public\n +traefik.enable/);
  expect(file('stack.yml')).not.toContain('Debugging');
});

it('takes a registry with a slash at its end', () => {
  expect(converted(shop, { registry: 'ghcr.io/team/' }).variables['STACK_REGISTRY']).toBe('ghcr.io/team');
});

it('gives a database without a volume one, and copies its data there', () => {
  const { stack, file } = converted('services: { db: { image: "mysql:8" } }');
  expect(stack.services['db']).toMatchObject({ volumes: ['db-var-lib-mysql:/var/lib/mysql'] });
  expect(file('steps.sh')).toContain('targets=([shop_db-var-lib-mysql]=/var/lib/mysql)');
});

it.each([
  ['a known image', 'image: wordpress', '', ['app-var-www-html:/var/www/html']],
  [
    'a built database',
    'build: .',
    'ARG V=16\nFROM postgres:$V AS a\nFROM a',
    ['app-var-lib-postgresql-data:/var/lib/postgresql/data'],
  ],
  ["a Dockerfile's volume", 'build: .', 'FROM node\nVOLUME ["/tmp", "/uploads"]', ['app-uploads:/uploads']],
  ["a database's client", 'image: postgres, command: psql', '', undefined],
  ['an unused stage', 'build: .', 'FROM mysql AS test\nFROM node', undefined],
])('knows the data folders of %s', (_, service, Dockerfile, volumes) => {
  const { stack } = converted({ 'compose.yaml': `services: { app: { ${service} } }`, Dockerfile });
  expect(stack.services['app']?.['volumes']).toEqual(volumes);
});

describe('a decision of the owner', () => {
  it.each([
    ['a device', 'devices: [/dev/ttyUSB0]', 'unsupported', ['without', 'outside']],
    ['a port on one address', 'ports: ["10.0.0.5:${PORT}:80"]', 'private-ports', ['unpublished', 'host', 'published']],
    ['a loopback port', 'ports: ["127.0.0.1:${PORT}:80"]', 'private-ports', ['unpublished', 'host', 'published']],
    ['a Windows path', String.raw`volumes: ['C:\data:/data']`, 'windows-paths', ['volume', 'unmounted']],
    ['a file without a mount', 'environment: [URL=sqlite:////app/db/a.db]', 'loose-folders', ['volume', 'disposable']],
    ['a relative one', 'environment: [DB=./app.sqlite]', 'loose-files', ['disposable']],
    ['a shared network', 'networks: [edge]', 'external-networks', ['overlay']],
  ])('is asked once for %s, and Docker refuses the file until it is made', (_, settings, id, choices) => {
    const service = (port: string): string => `{ image: a, ${settings.replace('${PORT}', port)} }`;
    const project = `services: { app: ${service('80')}, other: ${service('81')} }\nnetworks: { edge: { external: true } }`;
    const { open, stack } = converted(project);
    expect(open.map((each) => [each.id, each.choices.map((choice) => choice.id)])).toEqual([[id, choices]]);
    expect(stack).toHaveProperty('open-decisions');
    for (const choice of choices)
      expect(converted(project, { choices: { [id]: choice } }).stack).not.toHaveProperty('open-decisions');
  });

  it('can differ for one of the services', () => {
    const project = 'services: { a: { build: ., volumes: [".:/app"] }, b: { build: ., volumes: [".:/app"] } }';
    const { stack } = converted(project, { choices: { 'code./': 'image', 'b.mount./app': 'node' } });
    expect([stack.services['a']?.['volumes'], stack.services['b']?.['volumes']]).toMatchObject([
      undefined,
      [{ target: '/app' }],
    ]);
  });

  it("doesn't open a database together with the app", () => {
    const { open } = converted(`services:
  app: { image: a, ports: ["127.0.0.1:80:80"] }
  store: { image: postgres, ports: ["127.0.0.1:5432:5432"] }`);
    expect(open.map(({ id }) => id)).toEqual(['private-ports', 'database-ports']);
  });

  it("isn't needed to drop what only restrains a container", () => {
    const { open, changes } = converted(
      'services: { a: { image: a, security_opt: ["no-new-privileges:true"], cpu_shares: 5 } }',
    );
    expect([open, changes[0]?.what.en]).toEqual([
      [],
      expect.stringMatching(/cpu_shares, security_opt|security_opt, cpu_shares/),
    ]);
  });

  it('refuses a choice that it does not offer', () => {
    expect(() => converted(shop, { choices: { data: 'drop' } })).toThrow('Choose one of: stay, move');
  });
});

it('names a missing file, and never takes a project from a folder above', () => {
  expect(convert(folderOf('shop', { 'compose.yaml': shop['compose.yaml'] }))).toMatchObject({ missingFile: '.env' });
  expect(convert(folderOf('shop', { '../compose.yaml': 'services: { a: { image: a } }' })).ok).toBe(false);
});

it('links every change to a step that exists', () => {
  const steps = Object.entries(published).flatMap(([id, names]) =>
    names
      .at(-1)!
      .split(' ')
      .map((step) => `${id}#${step}`),
  );
  expect(Object.values(changeWords).flatMap(({ lesson }) => (steps.includes(lesson) ? [] : lesson))).toEqual([]);
});

it.each([
  ['./etc:/etc/app', '', 'bind'],
  ['./etc/app.conf:/etc/app.conf', '', 'bind'],
  ['./etc:/etc/app:ro', '', 'config'],
  ['./etc/app.conf:/etc/app.conf:ro', '', 'config'],
  ['./etc:/etc/app:ro', './etc/new:/new', 'bind'],
  ['./etc/app.conf:/etc/app.conf:ro', './etc:/etc/writer', 'bind'],
])('only copies what nobody can write to: %s beside %j', (mount, other, kind) => {
  const { stack } = converted({
    'compose.yaml': `services: { app: { image: a, volumes: ["${mount}"] }, other: { image: b, volumes: [${other}] } }`,
    'etc/app.conf': 'port 80',
  });
  const expected =
    kind === 'bind' ? { volumes: [{ type: 'bind' }], deploy: pinned } : { configs: [{ source: 'etc-app-conf' }] };
  expect(stack.services['app']).toMatchObject(expected);
});

it.each([
  ['a reference in a variable', '', 'traefik.http.routers.a.middlewares=${GUARD}'],
  ['a file that it may mount', ', --providers.file.directory=/rules', 'traefik.enable=true'],
  ['routes without labels', ', --providers.docker.defaultRule=x', 'traefik.enable=true'],
])("asks before it changes Traefik's provider, given %s", (_, flags, label) => {
  const { open } = converted(
    `services:
  proxy: { image: traefik, command: [--providers.docker${flags}], volumes: ["/var/run/docker.sock:/var/run/docker.sock"] }
  app: { image: a, expose: [80], labels: ["${label}"] }`,
    { variables: { GUARD: 'guard@docker' } },
  );
  expect(open.map(({ id }) => id)).toEqual(['traefik']);
});

it.each([
  ['/data', {}, [{ target: 25, published: 25, mode: 'host' }]],
  ['', {}, ['25:25']],
  ['', { 'app.ports': 'host' }, [{ target: 25, published: 25, mode: 'host' }]],
])("shows visitors' addresses to a service that is pinned anyway, or on request: %j %j", (volume, choices, ports) => {
  const { stack } = converted(`services: { app: { image: a, ports: ["25:25"], volumes: [${volume}] } }`, { choices });
  expect(stack.services['app']?.['ports']).toEqual(ports);
});

it("takes a restart condition in Compose's words", () => {
  const { stack } = converted(
    'services: { a: { image: a, deploy: { restart_policy: { condition: unless-stopped } } } }',
  );
  expect(stack.services['a']?.deploy['restart_policy']).toEqual({ condition: 'any' });
});

it("keeps a variable in its own place, although another part has today's value too", () => {
  const { stack } = converted(`services:
  a: { image: a, command: "serve 80 \${PORT:-80}", ports: ["\${PORT:-80}:80"], volumes: ["\${DATA:-/srv}:/srv"] }`);
  expect(stack.services['a']).toMatchObject({
    command: ['serve', '80', '${PORT:-80}'],
    ports: [{ target: 80, published: '${PORT:-80}' }],
    volumes: [{ source: '${DATA:-/srv}', target: '/srv' }],
  });
});

it.each([
  ['', '5m'],
  ['start_period: 30s', '5m'],
  ['start_period: 500ms', '5m'],
  ['start_period: 20m', '20m'],
])('gives a slow start time before Swarm acts on its health check: %j', (given, period) => {
  const { stack } = converted(`services: { a: { image: a, healthcheck: { test: up, ${given} } } }`);
  expect(stack.services['a']?.['healthcheck']).toMatchObject({ start_period: period });
});

it("lets a service with Docker's socket start containers on the stack's network", () => {
  const { file } = converted('services: { a: { image: a, volumes: ["/var/run/docker.sock:/var/run/docker.sock"] } }');
  expect(file('stack.yml')).toContain('attachable: true');
});

it('names the options that a tmpfs would lose', () => {
  const { changes } = converted('services: { a: { image: a, tmpfs: ["/run:size=1m,exec,uid=101"] } }');
  expect(changes[0]?.what.en).toContain('tmpfs (exec,uid=101)');
});

it('says before the cutover which ports open to everyone, and which choices to repeat', () => {
  const project = 'services: { app: { image: a, ports: ["127.0.0.1:8000:80"] } }';
  expect(converted(project, { choices: { 'private-ports': 'host' }, out: '/srv/swarm' }).file('DEPLOY.md')).toMatch(
    /--choose private-ports=host[^]*port 8000 .* every address[^]*steps.sh cutover/,
  );
});

it('starts the list with open decisions, and ends it with the routine', () => {
  const { changes } = converted(shop);
  const urgency = changes.map((change) => (isOpen(change) ? 'o' : change.needsAttention ? 'a' : 'r'));
  expect(urgency.join('')).toMatch(/^oa+r+$/);
});

it("doesn't put unnamed data into a volume that happens to have its name", () => {
  const { stack } = converted(`services:
  cache: { image: "redis:7" }
  app: { image: "app:1", volumes: ["cache-data:/cache"] }
volumes: { cache-data: }`);
  expect(stack.services['cache']?.['volumes']).toEqual(['cache-data-2:/data']);
});

it.each([
  ['/app/dist', '/app/dist'],
  ['/app/districts', 'app-app-districts:/app/districts'],
])("only lets a build's output start afresh with each task: %s", (target, mount) => {
  const project = `services: { app: { build: ., volumes: [".:/app", ${target}] } }`;
  expect(converted(project, { choices: { 'app.mount./app': 'image' } }).stack.services['app']?.['volumes']).toEqual([
    mount,
  ]);
});

it('keeps the result out of the build of a service that stays with Compose', () => {
  const project = 'services: { app: { image: "a:1" }, gpu: { build: ., privileged: true } }';
  expect(converted(project, { choices: { 'gpu.unsupported': 'outside' } }).file('DEPLOY.md')).toMatch(
    />> .*\.dockerignore/,
  );
});

describe("what a Compose file doesn't tell", () => {
  const { services } = converted(`services:
  setup: { image: app }
  web: { image: app, depends_on: { setup: { condition: service_completed_successfully } } }
  mail: { image: mail, networks: [fixed] }
networks: { fixed: { ipam: { config: [{ subnet: 172.18.0.0/16 }] } } }`).stack;

  it("an image's own health check can't kill a slow server or a job", () =>
    expect([services['web']!['healthcheck'], services['setup']!['healthcheck']]).toEqual([
      { start_period: '5m' },
      { disable: true },
    ]));

  it('a job that others wait for may itself be too early', () =>
    expect(services['setup']!.deploy['restart_policy']).toMatchObject({ condition: 'on-failure', max_attempts: 60 }));

  it("another node's bridges may have the project's subnet", () =>
    expect([services['mail']!.deploy['placement'], services['web']!.deploy['placement']]).toEqual([
      { constraints: ['node.labels.shop.data == true'] },
      undefined,
    ]));
});
