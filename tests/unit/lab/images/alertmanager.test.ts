// @module-tag slow
import { describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';

/* Prometheus, Alertmanager and the pager, as containers on one network. */

const route = (settings = '', webhook = 'url: http://pager'): string =>
  `route: {receiver: team, group_wait: 5s, group_interval: 10s, ${settings}}
receivers: [{name: team, webhook_configs: [{${webhook}}]}]`;

async function desk(config: string) {
  const lab = createLab(headerOf({ hosts: [{ name: 'node1', address: '192.168.99.101' }], swarm: [] }, 'alerts'));
  const typed = async (line: string): Promise<string> => {
    const { stdout, stderr } = await runCommand(lab, 'node1', line);
    return stdout + stderr;
  };
  const write = (path: string, content: string): void =>
    lab.input({ type: 'file.write', host: 'node1', path: `/root/${path}`, content });
  const start = (name: string, options: string) => typed(`docker run -d --name ${name} --network net ${options}`);
  write('am/alertmanager.yml', config);
  await typed('docker network create net');
  await start('pager', '-p 8025:80 demo/pager:1');
  await start('am', '-p 9093:9093 -v /root/am:/etc/alertmanager prom/alertmanager; sleep 2');
  return {
    typed,
    write,
    start,
    post: (alert: object) => typed(`curl -s -d '${JSON.stringify([alert])}' 127.0.0.1:9093/api/v2/alerts`),
    pagerAfter: (seconds: number) => typed(`sleep ${seconds}; curl -s 127.0.0.1:8025`),
  };
}

const disk = { labels: { alertname: 'Disk' } };

describe('an Alertmanager', () => {
  it('waits for the group, notifies once, and resolves an alert that is not repeated', async () => {
    const { post, pagerAfter } = await desk(route());
    await post(disk);
    expect(await pagerAfter(3)).toBe('No messages\n');
    await post(disk);
    expect(await pagerAfter(60)).toBe('FIRING Disk\n');
    expect(await pagerAfter(300)).toBe('FIRING Disk\nRESOLVED Disk\n');
  });

  it('repeats a notification, and can leave out its end', async () => {
    const { post, pagerAfter } = await desk(route('repeat_interval: 200s', 'url: http://pager, send_resolved: false'));
    await post(disk);
    expect(await pagerAfter(420)).toBe('FIRING Disk\nFIRING Disk\n');
  });

  it.each([
    ['', 'FIRING Disk\nFIRING Disk\nFIRING Node\n'],
    ['group_by: [alertname]', 'FIRING Disk\nFIRING Node\n'],
  ])('sends a whole group when it grows: %s', async (grouping, messages) => {
    const { post, pagerAfter } = await desk(route(grouping));
    await post(disk);
    await pagerAfter(7);
    await post({ labels: { alertname: 'Node' } });
    expect(await pagerAfter(20)).toBe(messages);
  });

  it('logs a failed notification without its URL, and delivers it later', async () => {
    const { typed, post, pagerAfter } = await desk(route());
    await typed('docker stop pager');
    await post(disk);
    expect(await typed('sleep 30; docker logs am')).toMatch(/will retry later.*<redacted>.*no such host/);
    await typed('docker start pager');
    expect(await pagerAfter(20)).toBe('FIRING Disk\n');
  });

  it('names what it does not emulate, and refuses what is not an alert', async () => {
    const { typed, post } = await desk('route: {receiver: a, routes: []}\nreceivers: [{name: a, slack_configs: []}]');
    expect(await typed('docker logs am')).toMatch(/not emulate routes in[^]*not emulate slack_configs in/);
    expect(await post({ labels: { alertname: 1 } })).toContain('"code":400');
    expect(await typed('curl -s 127.0.0.1:9093/api/v2/silences')).toContain('not emulated by Swarmbox');
    expect(await typed('curl -s -d x 127.0.0.1:8025')).toBe('not a notification\n');
  });

  it.each([
    ['route: {receiver: a}', String.raw`undefined receiver \"a\" used in route`],
    ['route: {reciever: a}', 'field reciever not found in type config.plain'],
    [route('', 'url: pager/hook'), String.raw`unsupported scheme \"\" for URL`],
    [route('repeat_interval: 0s'), 'repeat_interval cannot be zero'],
  ])('does not start with %s', async (config, message) => {
    const { typed } = await desk(config);
    expect(await typed('docker logs am')).toContain(message);
    expect(await typed("docker inspect -f '{{.State.ExitCode}}' am")).toBe('1\n');
  });

  it('keeps its route if a reload fails', async () => {
    const { typed, write, post, pagerAfter } = await desk(route());
    write('am/alertmanager.yml', 'route: {}');
    expect(await typed('curl -s -X POST 127.0.0.1:9093/-/reload')).toContain('failed to reload');
    await post(disk);
    expect(await pagerAfter(10)).toBe('FIRING Disk\n');
  });
});

describe('a Prometheus', () => {
  async function watching(target: string) {
    const all = await desk(route());
    all.write(
      'prom/prometheus.yml',
      `global: {scrape_interval: 5s, evaluation_interval: 5s, external_labels: {site: lab}}
rule_files: [rules.yml]
scrape_configs: [{job_name: app, static_configs: [{targets: ["app:9100"]}]}]
alerting: {alertmanagers: [{static_configs: [{targets: ["${target}"]}]}]}`,
    );
    all.write('prom/rules.yml', 'groups: [{name: a, rules: [{alert: AppDown, expr: up == 0, for: 30s}]}]');
    await all.start('prom', '-v /root/prom:/etc/prometheus prom/prometheus');
    return all;
  }

  it('sends an alert once it fires, keeps it alive, and sends its end', async () => {
    const { typed, start, pagerAfter } = await watching('am:9093');
    expect(await pagerAfter(25)).toBe('No messages\n');
    expect(await pagerAfter(400)).toBe('FIRING AppDown\n');
    expect(JSON.parse(await typed('curl -s 127.0.0.1:9093/api/v2/alerts'))).toMatchObject([
      { labels: { alertname: 'AppDown', site: 'lab' }, receivers: [{ name: 'team' }] },
    ]);
    await start('app', 'prom/node-exporter');
    expect(await pagerAfter(25)).toBe('FIRING AppDown\nRESOLVED AppDown\n');
  });

  it('logs where it could not send an alert', async () => {
    const { typed } = await watching('am:9039');
    expect(await typed('sleep 45; docker logs prom')).toMatch(/Error sending alerts.*am:9039.*connection refused/);
  });
});
