import { beforeEach, describe, expect, it } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand, type FromLab, type Lab } from '../../../../src/lab/index.ts';
import { second } from '../../../../src/emulator/sim/index.ts';

/* Tests the browser pane's requests, which come from a machine on the hosts' network outside the cluster. */

const hosts = ['swarm-manager', 'swarm-worker1', 'swarm-worker2'];
type Done = Extract<FromLab, { type: 'request.done' }>;
let lab: Lab;
let done: Done[];

beforeEach(() => {
  const topology = hosts.map((name, i) => ({ name, address: `192.168.99.10${i + 1}` }));
  lab = createLab(headerOf({ hosts: topology, swarm: hosts }, 'browse'));
  done = [];
  lab.output.subscribe((message) => {
    if (message.type === 'request.done') done.push(message);
  });
});

async function browse(url: string, span = 25 * second, more = {}): Promise<Done> {
  const id = `r${done.length}`;
  lab.input({ type: 'request', id, url, ...more });
  await advanceTo(lab, lab.now + span, () => done.at(-1)?.id === id);
  return done.at(-1)!;
}

describe('the browser', () => {
  it('gets the shop in its language, also in a preview and after a redirect', async () => {
    await runCommand(lab, 'swarm-manager', 'docker run -d -p 80:80 demo/shop:1.0; sleep 10');
    const shop = async (path: string, more = {}) => (await browse(`swarm-manager${path}`, undefined, more)).body;
    expect(await shop('/')).toMatch(/<html lang="en">.*>Buy</s);
    expect(await shop('/', { language: 'ko', preview: true })).toMatch(/<html lang="ko">.*>구매</s);
    expect(await shop('/orders', { language: 'ko', form: 'product=0' })).toContain('<h2>주문 1건</h2>');
  });

  it('shows a published page from any node, and its request is in the view', async () => {
    await runCommand(lab, 'swarm-manager', 'docker service create -d --name web -p 80:80 --replicas 3 demo/web:1.0');
    await advanceTo(lab, lab.now + 8 * second);
    for (const url of ['192.168.99.102', 'http://swarm-worker2/', 'http://192.168.99.101:80/']) {
      const page = await browse(url);
      expect(page).toMatchObject({ status: 200, fault: undefined });
      expect(page.body).toMatch(/^web 1\.0 /);
      expect(page.took).toBeGreaterThan(0);
    }
    const requests = lab.view().requests.slice(-3);
    expect(requests.map(({ from, outcome }) => [from, outcome])).toEqual(Array(3).fill(['browser', 'answered']));
    expect(requests[0]?.hops.slice(0, 2)).toEqual(['browser', 'swarm-worker1']);
    for (let n = 0; n < 3; n++) await browse('swarm-worker2');
    const tasks = new Set(
      lab
        .view()
        .requests.slice(-3)
        .map(({ taskId }) => taskId),
    );
    expect(tasks.size).toBe(3);
  });

  it('waits with a preview until the port answers, and the view does not list it', async () => {
    const create = 'docker service create -d --name web -p 80:80 demo/web:1.0';
    await runCommand(lab, 'swarm-manager', create);
    expect((await browse('192.168.99.102')).fault).toBe('connection refused');
    const { requests } = lab.view();
    lab.input({ type: 'request', id: 'preview', url: 'http://192.168.99.102/', preview: true });
    await advanceTo(lab, lab.now + 20 * second, () => done.length === 2);
    expect(done[1]).toMatchObject({ id: 'preview', status: 200, fault: undefined });
    expect(lab.view().requests).toEqual(requests);

    const again = createLab(lab.header);
    again.replay(lab.script().lines);
    await advanceTo(again, lab.now);
    expect(again.digest()).toBe(lab.digest());
  });

  it('gives a preview up after a minute', async () => {
    lab.input({ type: 'request', id: 'preview', url: 'http://192.168.99.102:81/', preview: true });
    await advanceTo(lab, lab.now + 59 * second);
    expect(done).toEqual([]);
    await advanceTo(lab, lab.now + 2 * second);
    expect(done[0]?.fault).toBe('connection refused');
    expect(lab.view().requests).toEqual([]);
  });

  it('shows the network error if there is no page', async () => {
    expect((await browse('http://192.168.99.101:81')).fault).toBe('connection refused');
    expect((await browse('http://nosuch/')).fault).toBe('no such host');
    expect((await browse('not an address')).fault).toBe('no such host');
    lab.input({ type: 'power', host: 'swarm-worker1', on: false });
    expect((await browse('swarm-worker1')).fault).toBe('connection timed out');
    for (const peer of ['swarm-manager', 'swarm-worker1'])
      lab.input({ type: 'link', between: ['swarm-worker2', peer], cut: true });
    expect((await browse('swarm-worker2')).fault).toBe('connection timed out');
  });

  it('has a name of its own, and does not bypass cut links', async () => {
    await browse('swarm-manager');
    lab.input({ type: 'link', between: ['swarm-manager', 'swarm-worker1'], cut: true });
    expect(
      lab
        .view()
        .faults.links.map(({ from, to }) => [from, to])
        .sort(),
    ).toEqual([
      ['swarm-manager', 'swarm-worker1'],
      ['swarm-worker1', 'swarm-manager'],
    ]);
  });
});

it('a file of a host can be read', () => {
  lab.input({ type: 'file.write', host: 'swarm-manager', path: '/root/a/b.yml', content: 'x: 1\n' });
  expect(lab.file('swarm-manager', '/root/a/b.yml')).toBe('x: 1\n');
  expect([
    lab.file('swarm-manager', '/root/none'),
    lab.file('nobody', '/root/a/b.yml'),
    lab.file('swarm-manager', '/root'),
  ]).toEqual([undefined, undefined, undefined]);
});
