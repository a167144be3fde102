// @module-tag slow
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createLab, replayLab } from '../../../../src/library/index.ts';
import { hideValuesIn } from '../../../../src/features/rehearsal/model/hiding/messages.ts';
import type { Rehearsal } from '../../../../src/features/rehearsal/model/index.ts';
import { runRehearsal } from '../../../../src/features/rehearsal/model/rehearse.ts';
import { jsonOf } from '../../../../src/features/rehearsal/model/report/json.ts';
import { textOf } from '../../../../src/features/rehearsal/model/report/text.ts';
import { twinLine } from '../../../../src/twin/index.ts';
import { markersIn, reported, type Reported } from './outputs.ts';
import { findingIn, oneHost, stackOf } from './stacks.ts';

/** A stack file whose free-form values all differ between versions. */
const file = (v: string): string => `# zq9comment${v}
x-shared: &shared { SHARED: zq9anchor${v} }
services:
  web:
    image: nginx:\${TAG}
    ports: ["8080:80"]
    container_name: zq9name${v} # zq9trailing${v}
    build: { context: "https://zq9context${v}@git.example/a.git", args: { A: zq9arg${v} } }
    hostname: zq9host${v}
    working_dir: /zq9dir${v}
    extra_hosts: ["zq9extra${v}:10.0.0.1"]
    dns_search: zq9search${v}.example
    sysctls: { kernel.domainname: zq9sysctl${v} }
    env_file: ${v}.env
    environment:
      <<: *shared
      PLAIN: zq9env${v}
      ONLY_${v}: zq9only${v}
      FROM_SHELL: \${FROM_SHELL}
      FROM_DOTENV: \${FROM_DOTENV}
      DEFAULTED: \${UNSET:-zq9default${v}}
    labels: { note: zq9label${v} }
    healthcheck: { test: "true zq9check${v}", interval: 1s }
    logging: { driver: json-file, options: { tag: zq9log${v} } }
    configs: [page]
    secrets: [key]
    volumes: ["./files:/files:ro", "data:/data"]
    networks: { back: { driver_opts: { a: zq9attach${v} } } }
    deploy: { replicas: 2, labels: [note=zq9deploy${v}, "traefik.http.routers.a.rule=Host(\`a\`) && PathPrefix(\`/zq9path${v}\`)"] }
    x-note: zq9extension${v}
  worker: { image: alpine, entrypoint: [sh, -c, "sleep 1d", zq9entry${v}], command: [zq9command${v}], environment: [Q="zq9quoted${v}"] }
volumes:
  data: { labels: { a: zq9volume${v} } }
  unused: { driver_opts: { o: zq9options${v} } }
networks:
  back: { labels: { a: zq9network${v} }, driver_opts: { a: zq9driver${v} } }
configs:
  page: { name: page_${v}, file: ./page.txt, labels: { a: zq9configlabel${v} } }
secrets:
  key: { name: key_${v}, file: ./key.txt, labels: { a: zq9secretlabel${v} } }
`;
const beside = (v: string): Record<string, string> => ({
  '.env': 'FROM_DOTENV=zq9dotenv\n',
  [`${v}.env`]: `FROM_FILE=zq9envfile${v}\n`,
  'page.txt': `zq9config${v}`,
  'key.txt': `zq9secret${v}`,
  'files/settings.json': `{"a": "zq9mounted${v}"}`,
});
const stack = (v: string) => stackOf(file(v), beside(v));
const variables = { TAG: '1.27', FROM_SHELL: 'zq9shell' };

/** What a replay of the deployment ends with: each service's running tasks, and whether it was updated. */
async function replayed({ scripts }: Rehearsal): Promise<string[]> {
  const lab = await replayLab(JSON.parse(JSON.stringify(scripts['release'])));
  await lab.advance(30);
  return Object.values(lab.view().swarm?.services ?? {})
    .map(({ name, running, desired, update }) => `${name} ${running}/${desired} ${update?.state ?? 'not updated'}`)
    .sort();
}

describe('a report on two versions of a stack', () => {
  const input = { before: stack('a'), stack: stack('b'), variables };
  let report: Reported;
  beforeAll(async () => {
    report = await reported(input);
  });

  it('contains no free-form value', () => {
    expect(report.rehearsal).toMatchObject({ notUp: [], changes: [{ replaced: 2 }, { replaced: 1 }] });
    expect(markersIn(report.output)).toEqual([]);
  });

  it('says which keys were added, changed or removed', () => {
    expect(report.output).toMatch(/environment +.*ONLY_a removed, PLAIN changed, .*ONLY_b added +restarts tasks/);
    expect(report.output).toMatch(/command +changed +restarts tasks/);
    expect(report.output).toContain('deploy.labels: note changed, traefik.http.routers.a.rule changed (shop.yml:29)');
    expect(report.rehearsal.findings.map(({ excerpt }) => excerpt)).toContain('container_name: …');
  });

  it('has scripts that replay the update', async () => {
    expect(await replayed(report.rehearsal)).toEqual(['shop_web 2/2 completed', 'shop_worker 1/1 completed']);
  });

  it('shows the values on request, and is otherwise the same, as on the page', async () => {
    const reportOf = await runRehearsal({ name: 'shop', onlyChanges: true, ...oneHost, ...input, showValues: true });
    expect(jsonOf(reportOf(false))).toBe(jsonOf(report.rehearsal));
    const rehearsal = reportOf(true);
    const output = jsonOf({ ...rehearsal, findings: [] });
    expect(textOf(rehearsal)).toMatch(/environment +PLAIN=zq9enva → zq9envb +restarts/);
    const planted = markersIn(file('b') + JSON.stringify([beside('b'), variables]));
    expect(planted.filter((marker) => !output.includes(marker))).toEqual(['zq9secretb']);
  });
});

describe('a report on an imported swarm', () => {
  // The hosts of an imported swarm have no folders to mount, so tasks with a bind mount wouldn't be running.
  const running = file('a').replace('"./files:/files:ro", ', '');
  let swarm = '';
  beforeAll(async () => {
    const lab = createLab({ nodes: 2 });
    for (const host of lab.hosts)
      for (const [name, text] of Object.entries({ ...beside('a'), 'shop.yml': running }))
        await lab.writeFile(`/root/stack/${name}`, text, { host });
    const { stdout } = await lab.run(`set -e; cd /root/stack; {
      TAG=1.27 FROM_SHELL=zq9shell FROM_DOTENV=zq9dotenv docker stack deploy -d -c shop.yml shop
      docker node update --label-add note=zq9node --label-add zone=east swarm-worker1
      docker service create -d --name other -e A=zq9previous --user 0:0 --constraint node.labels.zone==east redis:7 redis-server --masterauth zq9other
      docker service update -d --env-add A=zq9current other; sleep 40; } > /dev/null 2>&1
      ${twinLine}`);
    swarm = stdout
      .replaceAll('"0:0"', '"0:0", "Unheard": "zq9unknown"')
      .replaceAll('update completed', 'zq9message')
      .replaceAll('"EngineVersion"', '"Labels": {"a": "zq9engine"}, "EngineVersion"');
  });

  it('contains no value of any stack', async () => {
    expect(markersIn(swarm)).toEqual(expect.arrayContaining(['zq9previous', 'zq9unknown', 'zq9message', 'zq9engine']));
    const { rehearsal, output } = await reported({ swarm, stack: stack('b'), variables, skipFixes: true });
    expect(rehearsal.changes).toMatchObject([{ change: 'updated' }, { change: 'updated' }]);
    expect(markersIn(output)).toEqual([]);
  });

  it('has scripts in which unchanged services keep running', async () => {
    const changed = stackOf(running.replace('zq9commanda', 'zq9commandb'), beside('a'));
    const { rehearsal } = await reported({
      swarm,
      stack: changed,
      skipFixes: true,
      variables: { ...variables, FROM_DOTENV: 'zq9dotenv' },
    });
    expect(rehearsal.changes).toMatchObject([{ change: 'same', ran: 2 }, { change: 'updated' }]);
    expect(await replayed(rehearsal)).toEqual([
      'other 1/1 completed',
      'shop_web 2/2 not updated',
      'shop_worker 1/1 completed',
    ]);
  });
});

it('the trials of broken images and lost nodes contain no value either', async () => {
  const text = 'services:\n  app: { image: "alpine:3.19", command: [sh, -c, "sleep 1d", $FROM_SHELL, zq9argument] }\n';
  const { rehearsal, output } = await reported({
    stack: stackOf(text),
    variables,
    onlyChanges: false,
    skipFixes: true,
  });
  expect(Object.keys(rehearsal.scripts)).toEqual(expect.arrayContaining(['exits', 'silent', 'registry']));
  expect(markersIn(output)).toEqual([]);
});

it.each([
  'zq9user:zq9pass@registry.example/app:1',
  'https://zq9token@ghcr.io/a/b',
  'zq9token@app',
  '${FROM_SHELL}@a.io/b',
])('the credentials in the image %s are hidden', async (image) => {
  const stack = stackOf(`services:\n  app:\n    image: ${image}\n    build: .\n    tmpfs: /run\n`);
  const { rehearsal, output } = await reported({ stack, variables });
  expect(findingIn(rehearsal, 'refused').severity).toBe('error');
  expect(markersIn(output)).toEqual([]);
});

describe.each([
  ['a list', '- $1=$2'],
  ['a map', '$1: "$2"'],
])("Traefik's labels in %s", (_, form) => {
  const route = ['traefik.enable=true', 'traefik.http.routers.a.rule=Host(`a.example`)'];
  const moved = (labels: readonly string[]): Promise<Reported> => {
    const lines = labels.map((label) => `        ${label.replace(/(.*?)=(.*)/, form)}\n`).join('');
    const under = (indent: string) =>
      stackOf(`services:\n  web:\n    image: nginx:1.27\n    deploy:\n      replicas: 2\n${indent}labels:\n${lines}`);
    return reported({ before: under('      '), stack: under('    ') });
  };

  it('get a row each, and are shown in the patch too', async () => {
    const { rehearsal } = await moved(route);
    expect(rehearsal.changes[0]?.fields.flatMap(({ to }) => to ?? [])).toEqual(route);
    expect(jsonOf(rehearsal)).toContain(`"to":"${route.join(', ')}"`);
    expect(findingIn(rehearsal, 'traefik-labels').fix?.patch).toContain('a.example');
  });

  it.each(['routers.b.rule=Path(`/zq9`)', 'middlewares.b.basicauth.users=zq9'])(
    'hide %s in both',
    { tags: ['full'] },
    async (label) => {
      const { rehearsal, output } = await moved([...route, `traefik.http.${label}`]);
      expect(output).toContain('traefik.enable=true added');
      expect(findingIn(rehearsal, 'traefik-labels').fix?.patch).toBe('');
      expect(markersIn(output)).toEqual([]);
    },
  );
});

describe('an error message', () => {
  const service = (fields: string): string => `services:\n  app:\n    image: alpine:3.19\n    ${fields}\n`;

  it.each([
    ['environment: { A: "zq9$!" }', 'invalid interpolation format for services.app.environment.A: …; you may need'],
    ['environment: { A: *zq9 }', 'yaml: unknown anchor …'],
    ['environment: { A: !!int zq9 }', 'yaml: cannot decode …'],
    ['environment: { A: {{zq9}} }', 'yaml: invalid map key: …'],
    ['environment: { A: "zq9 }', 'yaml: line 4: found unexpected end of stream'],
    ['environment: { A: "{{zq9}}" }', 'failed to create service shop_app: '],
    ['env_file: bad.env', 'invalid env file (./bad.env): … contains whitespaces'],
    ['command: echo "zq9', "error decoding '"],
    ['volumes: ["a:zq9:c:d:e:f:g"]', 'invalid spec: …: too many colons'],
    ['deploy: { replicas: "${FROM_SHELL}" }', 'services.app.deploy.replicas: failed to cast to expected type: …'],
    ['comand: zq9', 'services.app Additional property comand is not allowed'],
  ])('about %s quotes no value', async (fields, expected) => {
    const warning = vi.spyOn(process, 'emitWarning');
    onTestFinished(() => warning.mockRestore());
    const broken = stackOf(service(fields), { 'bad.env': 'my zq9=1\n' });
    const { rehearsal, output } = await reported({ stack: broken, before: broken, variables });
    expect(rehearsal.refusal).toContain(expected);
    expect(markersIn(output + JSON.stringify(warning.mock.calls))).toEqual([]);
  });

  it('of a failing task quotes neither its command nor its output', async () => {
    const once = 'deploy: { restart_policy: { delay: 1h } }';
    const { rehearsal, output } = await reported({
      stack: stackOf(`services:
  missing: { image: "alpine:3.19", command: zq9program, ${once} }
  user: { image: "alpine:3.19", user: zq9user, ${once} }
  loud: { image: "alpine:3.19", command: [sh, -c, "echo error zq9output; exit 3"], ${once} }
  sick: { image: "nginx:1.27", healthcheck: { test: "echo zq9check; exit 1", interval: 1s }, ${once} }
  db: { image: "postgres:16", ${once} }
`),
    });
    const why = Object.fromEntries(rehearsal.notUp.map((each) => [each.service, each.why]));
    expect(why).toEqual({
      missing: expect.stringMatching(/exec: …: executable file not found in \$PATH/),
      user: expect.stringContaining('unable to find user …'),
      loud: '"task: non-zero exit (3)" (…)',
      sick: 'unhealthy container (…)',
      db: expect.stringContaining('superuser password is not specified'),
    });
    expect(findingIn(rehearsal, 'unhealthy').service).toBe('sick');
    expect(markersIn(output)).toEqual([]);
  });

  it.each([
    'failed to create service s_a: Error response from daemon: invalid RestartCondition: "always"',
    'yaml: unmarshal errors:\n  line 4: mapping key "image" already defined at line 3',
    '"no suitable node (scheduling constraints not satisfied on 2 nodes; 1 node not available for new tasks)"',
    '"failed to resolve reference "docker.io/library/nginx:1.99": docker.io/library/nginx:1.99: not found"',
    '"invalid mount target, must be an absolute path: data"',
  ])('without a value is shown whole: %s', (message) => {
    expect(hideValuesIn(message)).toBe(message);
  });

  it('is hidden from its first unknown phrase on, even where the rest looks familiar', () => {
    expect(hideValuesIn('a new message\nsecret not found: zq9')).toBe('…');
    expect(hideValuesIn('invalid spec: secret not found: zq9')).toBe('invalid spec: …');
  });
});
