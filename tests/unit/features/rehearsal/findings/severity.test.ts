// @module-tag slow
import { describe, expect, it } from 'vitest';
import { rehearse, type Rehearsal, type RehearsalInput } from '../../../../../src/features/rehearsal/model/index.ts';
import { findingIn, noRetries, oneHost, quick, stackOf, twoHosts } from '../stacks.ts';

/** A stack file from the lines of its services. */
const file = (services: string): string =>
  `services:\n  ${services.replaceAll('\n', '\n  ')}\nvolumes: { data: {}, other: {} }\n`;

const deploying = (services: string, more: Partial<RehearsalInput> = {}): Promise<Rehearsal> =>
  rehearse({ name: 'shop', stack: stackOf(file(services)), ...quick, ...more });

/** An update in which `<a|b>` changes from `a` to `b`. */
function updating(services: string, more: Partial<RehearsalInput> = {}): Promise<Rehearsal> {
  const version = (part: string): string => services.replace(/<([^<>|]*)\|([^<>|]*)>/g, part);
  return deploying(version('$2'), { before: stackOf(file(version('$1'))), ...more });
}

const caused = ({ findings }: Rehearsal): string[] =>
  findings.flatMap(({ severity, kind }) => (severity === 'risk' ? [] : `${severity} ${kind}`));

const nginx = 'image: "nginx:<1.25|1.27>"';
const postgres = 'image: "postgres:<16.3|16.4>", environment: { POSTGRES_PASSWORD: x }';
const data = 'volumes: ["data:/var/lib/postgresql/data"]';
const startFirst = 'update_config: { order: start-first }';
const pinned = 'placement: { constraints: [node.hostname == one] }';
const hostPort = 'ports: [{ target: 80, published: 80, mode: host }]';

describe('an update', () => {
  it('fails if it hangs on max replicas, a host port or reservations, and gets a fix', async () => {
    const services = `max: { ${nginx}, deploy: { placement: { max_replicas_per_node: 1 }, ${startFirst} } }
port: { ${nginx}, ports: [{ target: 53, published: 53, protocol: udp, mode: host }], deploy: { mode: global, ${startFirst} } }
big: { ${nginx}, deploy: { resources: { reservations: { cpus: "5" } }, ${startFirst} } }`;
    const rehearsal = await updating(services, { skipFixes: false, assumptions: { hosts: 1, cpus: 8 } });
    expect(caused(rehearsal)).toEqual(['error update-hangs', 'error update-hangs', 'error update-hangs']);
    expect(rehearsal.verdict).toMatchObject({
      outcome: 'fails',
      text: { en: 'Not safe to deploy: the update of max never finishes, and 2 more errors.' },
    });
    expect(rehearsal.fix?.patch.match(/^\+.*order: stop-first/gm)).toHaveLength(3);
  });

  it.each([
    ['changes nothing', 'db: { image: "mongo:7", ports: ["127.0.0.1:27017:27017"], privileged: true }', []],
    [
      'stops all tasks at once, as before',
      `web: { ${nginx}, deploy: { replicas: 2, update_config: { parallelism: 0 } } }`,
      ['warning gap'],
    ],
    ['gives up start-first', `web: { ${nginx}, deploy: { <${startFirst}|> } }`, ['error gap']],
    [
      'is rolled back',
      `web: { image: "nginx:<1.27|1.99>", deploy: { update_config: { failure_action: rollback } } }`,
      ['error no-image'],
    ],
    [
      'breaks a port',
      'web: { image: "nginx:1.27", ports: ["80:<80|81>"], deploy: { replicas: 2 } }',
      ['error silent-port'],
    ],
    ['meant to close a port', 'db: { image: "redis:7", ports: ["<|127.0.0.1:>6379:6379"] }', ['error exposed-port']],
    [
      'overlaps two databases',
      `db: { ${postgres}, ${data}, deploy: { ${pinned}<|, ${startFirst}> } }`,
      ['error two-writers'],
    ],
    [
      'stops overlapping two databases',
      `db: { ${postgres}, ${data}, deploy: { ${pinned}<, ${startFirst}|> } }`,
      ['warning pause-for-data'],
    ],
    [
      'renames a volume',
      `db: { ${postgres}, volumes: ["<data|other>:/var/lib/postgresql/data"], deploy: { ${pinned} } }`,
      ['error replaced-volume', 'warning pause-for-data'],
    ],
    [
      'runs a job again',
      'job: { image: "busybox:1.36", command: "true", deploy: { mode: replicated-job } }<| # edited>',
      ['warning job-runs-again'],
    ],
    [
      'takes a route from Traefik',
      'web: { image: "nginx:1.27", deploy: { replicas: 2<, labels: [traefik.enable=true] }| }, labels: [traefik.enable=true]> }',
      ['error traefik-labels'],
    ],
  ])('that %s', async (_, services, expected) => expect(caused(await updating(services))).toEqual(expected));

  it('that removes a port', async () => {
    const web = `web: { ${nginx}, ports: ["80:80"<, "81:80"|>], deploy: { replicas: 2 } }`;
    expect(caused(await updating(web, twoHosts))).toEqual(['warning removed-port']);
  });

  it('that moves a task off its volume, although any update would', async () => {
    const rehearsal = await updating(`dns: { ${nginx}, ${hostPort}, volumes: ["data:/data"] }`, twoHosts);
    expect(caused(rehearsal)).toEqual(['error update-leaves-data']);
  });

  it('that loses data in any other way', async () => {
    const search = 'image: "elasticsearch:8.15.0"';
    const services = `db: { ${postgres} }
stopped: { image: "mongo:7", deploy: { replicas: <1|0> } }
search: { ${search}, volumes: [<|"other:/usr/share/elasticsearch/data">], deploy: { ${pinned} } }
files: { ${nginx}, volumes: [/srv/uploads] }
unpinned: { ${postgres}, ${data} }`;
    const { findings } = await updating(services, twoHosts);
    expect(
      findings.flatMap(({ severity, service, kind }) => (severity === 'error' ? `${service} ${kind}` : [])).sort(),
    ).toEqual([
      'db unnamed-volume',
      'files unnamed-volume',
      'search replaced-volume',
      'stopped no-volume',
      'unpinned left-data',
    ]);
  });

  it("says that Docker doesn't apply changes to a network", async () => {
    const text = (settings: string): string =>
      `services:\n  web: { image: "nginx:1.27", networks: [n] }\nnetworks:\n  n: { ${settings} }\n`;
    const after = (settings: string): Promise<Rehearsal> =>
      rehearse({ name: 'shop', before: stackOf(text('')), stack: stackOf(text(settings)), ...quick });
    const { what } = findingIn(await after('attachable: true, driver_opts: { encrypted: "" }'), 'unchanged-network');
    expect(what.en).toContain('attachable, driver_opts');
    expect((await after('driver: overlay')).verdict.outcome).toBe('passes');
  });
});

describe('a first deployment on two hosts', () => {
  it.each([
    [
      'defaults',
      'web: { image: nginx, depends_on: [db] }\ndb: { image: "mongo:7", volumes: ["data:/data/db"] }',
      ['error left-data'],
    ],
    [
      'an address from a guess',
      'web: { image: "nginx:1.27", ports: ["${IP}:80:80"] }',
      ['warning exposed-port', 'warning unset-variable'],
    ],
    [
      'a missing password',
      `db: { image: "postgres:17", deploy: { ${noRetries} } }`,
      ['error no-volume', 'error not-up'],
    ],
    [
      'a failing stand-in',
      `app: { image: "acme/app:1", entrypoint: [sh, -c, "exit 3"], deploy: { ${noRetries} } }`,
      ['warning not-up'],
    ],
    [
      'a health check on an imitated program',
      `mq: { image: "rabbitmq:4", volumes: ["/srv/mq:/var/lib/rabbitmq"], healthcheck: { test: "false", retries: 1 }, deploy: { ${noRetries} } }`,
      ['warning unhealthy'],
    ],
    [
      'a placeholder registry',
      `app: { image: "registry.example.com/app:1", deploy: { ${noRetries} } }`,
      ['warning no-image'],
    ],
    [
      'a mistyped role',
      'web: { image: "nginx:1.27", deploy: { placement: { constraints: [node.role == master] } } }',
      ['error no-node'],
    ],
    [
      'Windows nodes',
      'web: { image: "nginx:1.27", deploy: { placement: { constraints: [node.platform.os == windows] } } }',
      ['warning no-node'],
    ],
    [
      'more host ports than hosts',
      `web: { image: "nginx:1.27", ${hostPort}, deploy: { replicas: 4 } }`,
      ['error host-port-taken'],
    ],
    [
      'a cluster with a volume per node',
      'etcd: { image: "acme/etcd:3", volumes: ["data:/data"], deploy: { replicas: 2, placement: { max_replicas_per_node: 1 } } }',
      [],
    ],
  ])('with %s', async (_, services, expected) => expect(caused(await deploying(services, twoHosts))).toEqual(expected));

  it('fails if its next update would hang', async () => {
    const settings = `replicas: 1, placement: { max_replicas_per_node: 1 }, ${startFirst}`;
    const more = { onlyChanges: false, skipFixes: false, ...oneHost };
    const rehearsal = await deploying(`web: { image: "nginx:1.27", deploy: { ${settings} } }`, more);
    expect(findingIn(rehearsal, 'update-hangs')).toMatchObject({ severity: 'error', fix: expect.anything() });
  });
});

describe('fixes', () => {
  it('are rehearsed together, and leave only what needs a node of the real swarm', async () => {
    const text = `version: "3.3"
services:
  app:
    image: acme/app:1
    labels:
      team: shop
      traefik.enable: "true"
    volumes:
      - uploads:/uploads
  web:
    image: nginx:1.27
    tmpfs: /run
    volumes:
      - uploads:/srv:ro
  admin:
    image: nginx:1.27
    ports:
      - 127.0.0.1:8080:80
volumes:
  uploads:
`;
    const input = { name: 'shop', onlyChanges: true, showValues: true, ...twoHosts };
    const { findings, fix } = await rehearse({ ...input, stack: stackOf(text) });
    expect(findings.flatMap((each) => (each.fix ? each.kind : []))).toEqual([
      'exposed-port',
      'traefik-labels',
      'ignored-key',
    ]);
    const fixed = await rehearse({ ...input, stack: { files: fix?.files ?? [] } });
    expect(caused(fixed)).toEqual(['error left-data', 'warning shared-volume']);
  });

  it("aren't offered if they would make an update hang", async () => {
    const services = `big: { ${nginx}, deploy: { ${pinned}, resources: { reservations: { cpus: "5" } } } }\nweb: { ${nginx} }`;
    const { findings, fix } = await updating(services, { skipFixes: false });
    const gaps = findings.filter(({ kind }) => kind === 'gap');
    expect(gaps.map(({ service, fix: own, suggestion }) => [service, Boolean(own), Boolean(suggestion)])).toEqual([
      ['big', false, false],
      ['web', true, true],
    ]);
    expect(fix?.files[0]?.text.match(/start-first/g)).toHaveLength(1);
  });

  it('say how many requests still failed, even if only the next release shows that', async () => {
    const web = 'image: "acme/web:1", ports: ["80:80"], deploy: { replicas: 2<|, update_config: { parallelism: 0 }> }';
    const rehearsal = await updating(`web: { ${web} }`, { skipFixes: false, onlyChanges: false });
    expect(caused(rehearsal)).toEqual(['error gap']);
    expect(findingIn(rehearsal, 'gap').fix?.summary.en).toMatch(
      /with this fix, \d+ of \d+ requests to web still failed/,
    );
  });

  it("raise a version that lacks one of the file's keys", async () => {
    const text = `version: '3.3'\nservices:\n  web: { image: "nginx:1.27", init: true }\n`;
    const { fix } = await rehearse({ name: 'shop', stack: stackOf(text), onlyChanges: true, ...oneHost });
    expect(fix?.patch).toContain("-version: '3.3'\n+version: '3.8'\n");
  });

  it("quote the user's text in commands", async () => {
    const { findings } = await deploying('web: { image: "x; echo MARK", build: "${A:-$(id)}" }', { showValues: true });
    expect(findings.find(({ kind }) => kind === 'ignored-key')?.suggestion?.commands).toEqual([
      "docker build -t 'x; echo MARK' '$(id)' && docker push 'x; echo MARK'",
    ]);
  });
});

describe('a comment that accepts a finding', () => {
  const redis = (port: number): string => `image: redis:7\n  ports: ["127.0.0.1:${port}:6379"]`;

  it('covers the service that it is in or above', async () => {
    const { findings, verdict } = await deploying(`a:
  ${redis(1)} # swarmbox-accept exposed-port: firewall
# swarmbox-accept exposed-port: VPN only
b:
  ${redis(2)}
c:
  ${redis(3)}
  x-note: |
    redis-server
    # swarmbox-accept exposed-port: not a comment`);
    const ports = findings.filter(({ kind }) => kind === 'exposed-port');
    expect(ports.map(({ accepted }) => accepted)).toEqual(['firewall', 'VPN only', undefined]);
    expect(verdict.text.en).toBe('Not safe to deploy: a local port of c is exposed to the network.');
  });

  it('covers the whole stack if it is unindented, and is reported if it has a mistake', async () => {
    const comments = ['exposed-port: firewall', 'exposed-prot: typo', 'gap'].map(
      (each) => `# swarmbox-accept ${each}\r\n`,
    );
    const stack = stackOf(`\ufeff${comments.join('')}${file(`a:\n  ${redis(1)}`)}`);
    const { findings, verdict } = await rehearse({ name: 'shop', stack, ...quick });
    expect(findings.slice(0, 3)).toMatchObject([
      { kind: 'exposed-port', accepted: 'firewall' },
      {
        kind: 'invalid-accept',
        place: { line: 2 },
        what: { en: expect.stringContaining('Did you mean exposed-port?') },
      },
      { kind: 'invalid-accept', place: { line: 3 }, what: { en: expect.stringContaining('REASON') } },
    ]);
    expect(verdict.outcome).toBe('warns');
  });
});
