// @module-tag slow
import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { advanceTo, createLab } from '../../../../../src/lab/index.ts';
import { rehearse, type Rehearsal } from '../../../../../src/features/rehearsal/model/index.ts';
import { runRehearsal } from '../../../../../src/features/rehearsal/model/rehearse.ts';
import { deployed, findingIn, noRetries, quick, scriptOf, stackOf, suggestedFiles } from '../stacks.ts';

const seriousIn = ({ findings }: Rehearsal): string[] =>
  findings.flatMap(({ kind, service, place, weight }) =>
    weight === 'serious' ? [`${kind} ${service ?? ''}:${place?.line ?? ''}`] : [],
  );

/** One replica without a health check, and a database whose data is on one node. */
const usual = `services:
  web:
    image: acme.io/shop/web:\${TAG}
    ports: ["8080:80"]
  db:
    image: postgres:16
    environment: { POSTGRES_PASSWORD: x }
    volumes: ["data:/var/lib/postgresql/data"]
volumes: { data: {} }
`;

describe('a rehearsal of a usual stack', () => {
  let rehearsal: Rehearsal;
  beforeAll(async () => {
    rehearsal = await rehearse({ name: 'shop', stack: stackOf(usual), variables: { TAG: '1.4' }, skipFixes: true });
  });

  it('finds what its releases and the loss of a node break', () => {
    expect(seriousIn(rehearsal)).toEqual([
      'left-data db:8',
      'gap web:2',
      'broken-takes-down web:2',
      'broken-takes-down db:5',
      'broken-unnoticed web:3',
      'one-replica web:2',
    ]);
    expect(rehearsal.verdict.outcome).toBe('warns');
  });

  it('releases only its own image, on Engine 29, and says what that costs', () => {
    expect(rehearsal.release?.services.flatMap(({ service, fewest }) => (fewest === 0 ? service : []))).toEqual([
      'web',
    ]);
    expect(rehearsal.scripts['release']?.header.topology.engine).toBe(29);
    expect(findingIn(rehearsal, 'gap')).not.toHaveProperty('isGeneral');
    expect(rehearsal.verdict.text.en).toMatch(
      /^Check before .* During the next release, web goes down, and \d+ of \d+ requests to web fail\.$/,
    );
  });

  it('finds nothing serious after its cures', async () => {
    const { files } = stackOf(usual);
    const cured = await rehearse({
      name: 'shop',
      stack: { files: [...files, ...suggestedFiles(rehearsal.findings)] },
      variables: { TAG: '1.4' },
      skipFixes: true,
    });
    expect(seriousIn(cured)).toEqual([]);
    expect(cured.release?.services.find(({ service }) => service === 'web')?.ports).toMatchObject([{ lost: 0 }]);
  });

  it('has the labs in which each finding can be seen', async () => {
    const finding = rehearsal.findings.find(({ kind }) => kind === 'one-replica');
    const script = finding && scriptOf(rehearsal, finding);
    if (!finding?.moment || !script) throw new Error('no script');
    const lab = createLab(script.header);
    let diverged = 0;
    lab.output.subscribe((message) => {
      if (message.type === 'diverged') diverged++;
    });
    lab.replay(script.lines);
    await advanceTo(lab, finding.moment.at);
    expect(Object.values(lab.view().hosts).filter(({ powered }) => !powered)).toHaveLength(1);
    expect(diverged).toBe(0);
  });
});

describe('a finding', () => {
  it.each([
    [
      'a reservation above every node',
      'a: { image: "nginx:1.27", deploy: { resources: { reservations: { cpus: "9" } } } }',
      'too-large a:2',
    ],
    ['a port where nothing listens', 'a:\n    image: nginx:1.27\n    ports: ["80:8080"]', 'silent-port a:4'],
    ['an image that does not exist', `a:\n    image: nginx:1.99\n    deploy: { ${noRetries} }`, 'no-image a:3'],
    [
      'a Traefik that is too old for the engine',
      'a: { image: "traefik:v3.1", command: --providers.swarm, volumes: ["/var/run/docker.sock:/var/run/docker.sock"] }',
      'old-client a:2',
    ],
    ['an unknown key', 'a:\n    image: nginx\n    portz: [80]', 'refused a:4'],
    ['a tab', 'a:\n\timage: nginx', 'refused :3'],
    [
      'a second document',
      'a: { image: "nginx:1.27" }\n---\nservices: { b: { image: "nginx:1.27" } }',
      'second-document :4',
    ],
  ])('names %s, with its line', async (_, text, expected) => {
    const rehearsal = await deployed(`services:\n  ${text}\n`);
    expect(seriousIn(rehearsal)).toEqual([expected]);
    expect(rehearsal.verdict.text.en.includes('finds no routes')).toBe(expected.startsWith('old-client'));
  });

  it('reads files as Windows saves them', async () => {
    const text = '\ufeffservices:\r\n  a:\r\n    image: nginx:1.27\r\n    container_name: a\r\n';
    const { findings } = await deployed(text);
    expect(findings).toMatchObject([{ kind: 'ignored-key', place: { file: 'shop.yml', line: 4 } }]);
  });

  it('leads to a step of a lesson that exists', () => {
    const folder = 'src/features/rehearsal/model/findings';
    const text = readdirSync(folder)
      .map((name) => readFileSync(`${folder}/${name}`, 'utf8'))
      .join('\n');
    const named = new Set([...text.matchAll(/'([\w-]+)#([\w-]+)'/g)].map(([whole]) => whole.slice(1, -1)));
    expect(named.size).toBeGreaterThan(10);
    for (const address of named) {
      const [lesson = '', step = ''] = address.split('#');
      expect(readFileSync(`content/${lesson}/en.mdx`, 'utf8'), address).toContain(`<Step id="${step}"`);
    }
  });
});

describe('what it advises', () => {
  it('names an image for a service that only has instructions to build one', async () => {
    const { findings } = await deployed('services:\n  web:\n    build: .\n    ports: ["80:80"]\n');
    expect(findings.map(({ kind }) => kind)).not.toContain('latest-image');
    const build = findings.find(({ kind }) => kind === 'ignored-key');
    expect(build).toMatchObject({
      what: { en: expect.stringContaining('Push REGISTRY/web:1 to a registry') },
      suggestion: {
        lines: 'services:\n  web:\n    image: REGISTRY/web:1',
        commands: ['docker build -t REGISTRY/web:1 . && docker push REGISTRY/web:1'],
      },
    });
    expect(findings[0]).toMatchObject({ kind: 'refused', place: { line: 3 }, suggestion: build?.suggestion });
  });

  it('builds an image as the stack file says, and hides the values of its arguments', async () => {
    const build = '{ context: "${DIR:-./my web}", dockerfile: Prod, target: app, args: [UID=$ID, TOKEN] }';
    const stack = stackOf(`services:\n  web:\n    image: acme/web:3\n    build: ${build}\n`);
    const reportOf = await runRehearsal({ name: 'shop', stack, variables: { ID: '7' }, ...quick });
    const command = (argument: string) =>
      `docker build -t acme/web:3 -f './my web/Prod' --target app --build-arg TOKEN --build-arg ${argument} './my web' && docker push acme/web:3`;
    expect([true, false].map((shown) => findingIn(reportOf(shown), 'ignored-key').suggestion)).toEqual([
      { commands: [command('UID=7')] },
      { commands: [command("'UID=…'")] },
    ]);
  });

  it('warns of databases that would share a folder of their node, and of quotes inside of values', async () => {
    const file = (more: string): string =>
      `services:\n  db:\n    image: mariadb:11\n    environment:\n      - TZ=UTC\n      - MARIADB_ROOT_PASSWORD="x"\n    volumes: ["/srv/db:/var/lib/mysql"]\n    deploy: { replicas: 2, ${noRetries}${more} }\n`;
    const kinds = async (text: string): Promise<string[]> => {
      const { findings } = await deployed(text);
      return findings.map(({ kind, place }) => `${kind}:${place?.line ?? ''}`);
    };
    expect(await kinds(file(''))).toEqual(expect.arrayContaining(['shared-folder:8', 'quoted-value:6']));
    const divided = await kinds(file(', placement: { max_replicas_per_node: 1 }').replace('"x"', 'x'));
    expect(divided.join()).not.toMatch(/shared-folder|quoted-value/);
  });

  it('is only a note about a port whose program reads a configuration that is not here', async () => {
    const file =
      'services:\n  web:\n    image: nginx:1.27\n    ports: ["443:443"]\n    configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]\nconfigs:\n  site: {external: true}\n';
    const { findings } = await deployed(file);
    expect(findings.find(({ kind }) => kind === 'silent-port')).toMatchObject({
      weight: 'note',
      what: { en: expect.stringMatching(/port 443 .* the real contents of site/) },
    });
  });
});
