/* Generated inputs of any size, for bench/tenfold.ts. */
import { headerOf, topologyOf, type Input, type Script } from '../src/lab/index.ts';
import { createLab, type Lab } from '../src/library/index.ts';
import { twinLine } from '../src/twin/index.ts';
import { stackWith } from './rehearsal-stack.ts';

/** Contents by path. */
export type Files = Record<string, string>;

export const times = <T>(count: number, make: (n: number) => T): T[] =>
  Array.from({ length: count }, (_, n) => make(n));

export const filesOf = (count: number, make: (n: number) => [path: string, content: string]): Files =>
  Object.fromEntries(times(count, make));

const password = (n: number): string => `Zq${(n * 7919 + 104_729).toString(36)}-x9Tk${n}`;

/** Every fifth variable is a password. */
export const envFile = (count: number): string =>
  times(count, (n) => (n % 5 === 0 ? `API_${n}_TOKEN=${password(n)}\n` : `SETTING_${n}=value${n}\n`)).join('');

const composeKinds: readonly ((n: number) => string)[] = [
  (n) => `image: postgres:17
    environment: { POSTGRES_PASSWORD: "\${PASSWORD_${n}}" }
    volumes: ["data${n}:/var/lib/postgresql/data"]`,
  () => 'image: redis:7',
  (n) => `build: ./app
    env_file: app.env
    environment: { DATABASE_URL: "postgres://postgres:\${PASSWORD_${n - 2}}@s${n - 2}/shop" }
    depends_on: [s${n - 2}, s${n - 1}]`,
  (n) => `image: registry.shop.internal/worker:1\n    environment: { API_TOKEN: ${password(n)} }`,
  (n) => `image: nginx:1.27\n    ports: ["${8000 + n}:80"]\n    volumes: ["./conf${n}:/etc/nginx/conf.d:ro"]`,
];

/** A Compose project with databases, passwords, builds and mounted settings. */
export function composeProject(services: number, settingsFiles = 1): Files {
  const groups = Math.ceil(services / 5);
  const site = (n: number): string => times(20, (i) => `location /p${i} { proxy_pass http://app${n}:80; }\n`).join('');
  return {
    'compose.yaml': [
      'name: shop\nservices:',
      ...times(services, (n) => `  s${n}:\n    restart: always\n    ${composeKinds[n % 5]!(n)}`),
      'volumes:',
      ...times(groups, (n) => `  data${5 * n}: {}`),
    ].join('\n'),
    '.env': times(groups, (n) => `PASSWORD_${5 * n}=${password(5 * n)}\n`).join(''),
    'app.env': envFile(20),
    'app/Dockerfile': 'FROM node:22\nEXPOSE 3000\nCMD ["node", "server.js"]\n',
    ...filesOf(groups * settingsFiles, (n) => [`conf${5 * (n % groups) + 4}/site${n}.conf`, site(n)]),
  };
}

/** The commands of a tutorial, which works on one service after another. */
export const commands = (count: number): string[] =>
  times(count, (n) => {
    const name = `web${Math.floor(n / 5)}`;
    return [
      `docker service create --name ${name} nginx:1.25`,
      `docker service scale ${name}=2`,
      `docker service ps ${name}`,
      `docker service update --image nginx:1.27 ${name}`,
      'docker service ls',
    ][n % 5]!;
  });

const block = (command: string): string => `\`\`\`console\n$ ${command}\n\`\`\`\n`;

export const docsPage = (count: number): string =>
  commands(count)
    .map((command) => `Next:\n\n${block(command)}`)
    .join('\n');

const create = (n: number): string => `docker service create --name web${n} --replicas 2 nginx`;

/** A lesson in plain Markdown. */
export const markdownLab = (steps: number, title = 'Services'): string =>
  [
    `# ${title}\n`,
    ...times(steps, (n) => [
      `## Start service ${n}\n\nCreate it, and look at its tasks.\n`,
      block(create(n)),
      block(`docker service ps web${n}`),
      `\`\`\`yaml step\nchecks:\n  - { service: web${n}, running: 2 }\n\`\`\`\n`,
    ]).flat(),
  ].join('\n');

export const exercise = (steps: number, title = 'Services'): string =>
  JSON.stringify({
    title,
    steps: times(steps, (n) => ({
      title: `Start service ${n}`,
      checks: [{ service: `web${n}`, running: 2 }],
      solution: [create(n)],
    })),
  });

export const course = (lessons: number): Files => ({
  'course.yaml': `title: Ours\nid: ours\nparts:\n  - title: All\n    lessons: [${times(lessons, (n) => `lesson-${n}`).join()}]\n`,
  ...filesOf(lessons, (n) => [`lesson-${n}/en.md`, markdownLab(3, `Lesson ${n}`)]),
});

/** What `swarmbox replay` reads. */
export const recording = (count: number): string =>
  JSON.stringify({
    scenario: 'bench',
    nodes: [{ host: 'manager', addr: '10.0.0.1' }],
    steps: ['docker swarm init --advertise-addr 10.0.0.1', ...commands(count)].map((cmd, i) => ({
      i,
      kind: 'cmd',
      host: 'manager',
      cmd,
    })),
  });

export async function labWithStack(services: number): Promise<Lab> {
  const lab = createLab();
  await lab.writeFile('/root/shop.yml', stackWith(services));
  await lab.run('docker stack deploy -c shop.yml shop');
  await lab.advance(60);
  return lab;
}

/** The description of a swarm, for importing it. */
export const describedSwarm = async (services: number): Promise<string> =>
  (await (await labWithStack(services)).run(twinLine)).stdout;

function scriptOf(inputs: readonly Input[]): Script {
  const header = headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'bench');
  return { header, lines: inputs.map((input, seq) => ({ at: header.start + 200_000 * seq, seq, input })) };
}

/** A lab in which a stack file was saved after each new service. Every service has two passwords. */
export function editedLab(services: number): Script {
  const service = (n: number): string =>
    `  s${n}:\n    image: app:1\n    environment:\n      DB_PASSWORD: ${password(2 * n)}\n      API_TOKEN: ${password(2 * n + 1)}\n`;
  const versions = times(services, (n) => `services:\n${times(n + 1, service).join('')}`);
  return scriptOf(
    versions.map((content) => ({ type: 'file.write', host: 'swarm-manager', path: '/root/shop.yml', content })),
  );
}

/** A lab that was typed key by key, with a corrected slip in every line and a password in every fifth. */
export function typedLab(count: number): Script {
  const lines = commands(count).map((line, n) => line.replace('create', `create -e DB_PASSWORD=${password(n)}`));
  const inputs = lines.flatMap((line) =>
    `${line}x\x7f\r`.split('').map((data): Input => ({ type: 'terminal.input', terminal: 'swarm-manager', data })),
  );
  return scriptOf(inputs);
}
