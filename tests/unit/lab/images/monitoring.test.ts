// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/*
 * Prometheus in a swarm of two nodes, with the exporter of nodes and the engine's own metrics. Paths, fields and messages are
 * those of Prometheus 3, as its documentation has them.
 */

const second = 1_000_000;
const hosts = ['node1', 'node2'];
let lab: Lab;

const typed = async (line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, 'node1', line);
  return stdout + stderr;
};
const write = (path: string, content: string): void =>
  lab.input({ type: 'file.write', host: 'node1', path: `/root/prom/${path}`, content });
const inside = (command: string): Promise<string> =>
  typed(`docker exec $(docker ps -q -f name=mon_prometheus) ${command}`);
const ask = (expression: string): Promise<string> =>
  inside(`promtool query instant http://localhost:9090 '${expression}'`);
const api = async (path: string): Promise<unknown> => JSON.parse(await typed(`curl -s 'node2:9090/api/v1/${path}'`));

const stack = `services:
  exporter:
    image: prom/node-exporter
    command: --path.rootfs=/host
    volumes: ["/:/host:ro"]
    deploy: {mode: global}
  prometheus:
    image: prom/prometheus
    volumes: ["/root/prom:/etc/prometheus"]
    ports: ["9090:9090"]
    deploy: {placement: {constraints: [node.role == manager]}}
`;

beforeAll(async () => {
  const topology = hosts.map((name, i) => ({ name, address: `192.168.99.10${i + 1}` }));
  lab = createLab(headerOf({ hosts: topology, swarm: hosts }, 'monitoring'));
  write('stack.yml', stack);
  write(
    'prometheus.yml',
    `global: {scrape_interval: 10s, evaluation_interval: 10s}
rule_files: ["*.rules"]
scrape_configs:
  - job_name: nodes
    dns_sd_configs: [{names: [tasks.exporter], type: A, port: 9100}]
  - job_name: engine
    static_configs: [{targets: ["192.168.99.101:9323", "192.168.99.102:9323"], labels: {team: ops}}]
`,
  );
  write(
    'swarm.rules',
    `groups:
  - name: swarm
    rules:
      - alert: NodeDown
        expr: sum(swarm_manager_nodes{state="down"}) > 0
        for: 20s
        annotations: {summary: "{{ $value }} down"}
      - record: nodes:up
        expr: count(up{job="nodes"} == 1)
`,
  );
  await typed(`echo '{"metrics-addr": "0.0.0.0:9323"}' > /etc/docker/daemon.json; systemctl restart docker; sleep 20`);
  await typed('docker stack deploy --detach=false -c prom/stack.yml mon');
  await advanceTo(lab, lab.now + 40 * second);
});

describe('a Prometheus', () => {
  it('finds every task by name, and reports targets that do not answer', async () => {
    const { data } = (await api('targets')) as { data: { activeTargets: Record<string, string>[] } };
    expect(data.activeTargets.map(({ scrapePool, health }) => `${scrapePool} ${health}`)).toEqual([
      'nodes up',
      'nodes up',
      'engine up',
      'engine down',
    ]);
    expect(data.activeTargets[3]?.['lastError']).toContain('192.168.99.102:9323: connect: connection refused');
    expect(await ask('up{team="ops"}')).toMatch(
      /^up{instance="192.168.99.101:9323", job="engine", team="ops"} => 1 @\[\d+(\.\d{1,3})?\]\nup{.*} => 0 @/,
    );
  });

  it('knows how full the disks are, and the state of the swarm', async () => {
    expect(await ask('sum(node_filesystem_avail_bytes{mountpoint="/"} / node_filesystem_size_bytes) > 1.5')).toMatch(
      /^{} => 1\.\d+ @/,
    );
    expect(await ask('swarm_manager_nodes{state="ready"}')).toContain(' => 2 @');
    expect(await ask('sum by (state) (swarm_manager_tasks_total) == 3')).toMatch(/^{state="running"} => 3 @/);
    expect(await ask('nodes:up')).toMatch(/^nodes:up => 2 @/);
  });

  it('answers mistakes in its own words', async () => {
    expect(await ask('rate(up)')).toContain(
      'bad_data: invalid parameter "query": 1:1: parse error: expected type range vector in call to function "rate"',
    );
    expect(await api('query?query=stddev(up)')).toEqual({
      status: 'error',
      errorType: 'bad_data',
      error: 'the aggregation stddev is not emulated by Swarmbox',
    });
  });

  it('fires an alert once it has held for long enough, and ends it', async () => {
    const alerts = async (): Promise<Record<string, unknown>[]> =>
      ((await api('alerts')) as { data: { alerts: Record<string, unknown>[] } }).data.alerts;
    expect(await alerts()).toEqual([]);
    lab.input({ type: 'power', host: 'node2', on: false });
    await advanceTo(lab, lab.now + 35 * second);
    const line = 'curl -s node1:9090/api/v1/alerts';
    expect(await typed(line)).toContain('"state":"pending"');
    await advanceTo(lab, lab.now + 30 * second);
    expect(await typed(line)).toContain(
      '{"labels":{"alertname":"NodeDown"},"annotations":{"summary":"1 down"},"state":"firing"',
    );
    expect(await typed(line)).toContain('"value":"1e+00"');
    lab.input({ type: 'power', host: 'node2', on: true });
    await advanceTo(lab, lab.now + 60 * second);
    expect(await alerts()).toEqual([]);
  });

  it('checks its files', async () => {
    expect(await inside('promtool check config /etc/prometheus/prometheus.yml')).toMatch(
      /SUCCESS: .* is valid prometheus config file syntax\n\nChecking .*swarm.rules\n +SUCCESS: 2 rules found/,
    );
    write('bad.yml', 'scrape_configs:\n- job: web\n');
    expect(await inside('promtool check config /etc/prometheus/bad.yml')).toContain(
      'field job not found in type config.ScrapeConfig',
    );
    write('broken.rules', 'groups:\n  - name: a\n    rules:\n       - alert: b\n      - alert: c\n');
    await typed('docker kill -s HUP $(docker ps -q -f name=mon_prometheus); sleep 1');
    const log = await typed('docker service logs --raw --tail 2 mon_prometheus');
    expect(log).toContain('msg="loading groups failed" err="/etc/prometheus/broken.rules: yaml: line');
    expect(log).toContain('previous rule set restored');
    expect(await inside('promtool check config /etc/prometheus/prometheus.yml')).toContain('broken.rules: yaml: line');
    await typed('rm prom/broken.rules');
    write('bad.yml', 'groups: [{name: a, rules: [{alert: b, expr: "sum("}]}]\n');
    expect(await inside('promtool check rules /etc/prometheus/bad.yml')).toContain(
      'rule 1, "b": could not parse expression: 1:5: parse error: unexpected end of input',
    );
  });
});

describe('dockerswarm_sd_configs', () => {
  interface Targets {
    readonly activeTargets: readonly { scrapePool: string; health: string; labels: Record<string, string> }[];
    readonly droppedTargetCounts: Record<string, number>;
  }
  const targets = async (): Promise<Targets> =>
    (JSON.parse(await typed('curl -s node1:9091/api/v1/targets')) as { data: Targets }).data;
  const socket = 'host: "unix:///var/run/docker.sock", refresh_interval: 5s';
  const run = `docker run -d -v /var/run/docker.sock:/var/run/docker.sock -v /root/prom/swarm.yml:/prometheus/prometheus.yml`;

  beforeAll(() => {
    write(
      'swarm.yml',
      `scrape_configs:
  - job_name: engines
    dockerswarm_sd_configs: [{${socket}, role: nodes, port: 9323, filters: [{name: role, values: [manager]}]}]
    relabel_configs: [{source_labels: [__meta_dockerswarm_node_hostname], target_label: instance}]
    metric_relabel_configs: [{source_labels: [__name__], regex: swarm_manager_nodes, action: keep}]
  - job_name: services
    dockerswarm_sd_configs: [{${socket}, role: services, filters: [{name: name, values: [mon_prometheus]}]}]
    relabel_configs: [{action: labelmap, regex: __meta_dockerswarm_(network_name|service_label_.*namespace)}]
  - job_name: tasks
    dockerswarm_sd_configs: [{${socket}, role: tasks, port: 9100, filters: [{name: desired-state, values: [running]}]}]
    relabel_configs:
      - {source_labels: [__meta_dockerswarm_service_mode], regex: global, action: keep}
      - {source_labels: [__meta_dockerswarm_node_hostname], target_label: instance}
`,
    );
  });

  it('needs a user who may use the socket', async () => {
    const log = await typed(
      `${run} --name nobody prom/prometheus --log.level=error --agent; sleep 1; docker logs nobody`,
    );
    expect(log).toContain('err="error while listing swarm nodes: permission denied while trying to connect');
    expect(log).toContain('level=WARN msg="Swarmbox does not emulate --agent"');
    expect(log).not.toContain('level=INFO');
    await typed('docker rm -f nobody');
  });

  it('finds nodes, services and tasks, and follows changes', async () => {
    await typed(
      'docker network create -d overlay --attachable sd; docker service update -q --network-add sd mon_exporter',
    );
    await typed(`${run} --user root --network sd -p 9091:9090 prom/prometheus --log.level=warn; sleep 12`);
    const { activeTargets, droppedTargetCounts } = await targets();
    const described = (pool: string): string[] =>
      activeTargets
        .filter(({ scrapePool }) => scrapePool === pool)
        .map(({ labels, health }) => `${Object.values(labels).join(' ')} ${health}`)
        .sort();
    expect(described('engines')).toEqual(['node1 engines up']);
    expect(
      described('services')
        .map((line) => line.replace(/^10\.[\d.]+| \w+$/g, ''))
        .sort(),
    ).toEqual([':9090 services ingress mon', ':9090 services mon_default mon']);
    // Each exporter has an address on two networks, and Prometheus is on one of them.
    expect(described('tasks')).toEqual(['node1 tasks down', 'node1 tasks up', 'node2 tasks down', 'node2 tasks up']);
    expect(droppedTargetCounts).toEqual({ engines: 0, services: 0, tasks: 2 });
    const names = `curl -sG node1:9091/api/v1/series --data-urlencode 'match[]={job="engines", __name__!~"up|scrape.*"}'`;
    expect(await typed(`${names} | jq -c '[.data[].__name__] | unique'`)).toBe('["swarm_manager_nodes"]\n');
    await typed('docker service rm mon_exporter; sleep 6');
    expect((await targets()).activeTargets.filter(({ scrapePool }) => scrapePool === 'tasks')).toEqual([]);
  });
});

it.each([
  ['httpd:2.4', 'httpd', /^Server version: Apache\/2\.4/],
  ['registry:2', 'registry', /^registry github.com\/docker\/distribution 2\./],
  ['prom/prometheus:v3.5.0', 'prometheus', /^prometheus, version 3\.5\.0 /],
  ['grafana/grafana:12.1.0', 'grafana', /^grafana version 12\.1\.0\n$/],
])('%s tells its version', async (image, program, wanted) => {
  expect(await typed(`docker run --rm --entrypoint ${program} ${image} --version 2> /dev/null`)).toMatch(wanted);
});
