// @module-tag slow
import { expect, it } from 'vitest';
import { second } from '../../../src/emulator/sim/index.ts';
import { advanceTo, runCommand, type Lab } from '../../../src/lab/index.ts';
import { labAt, solveStep } from '../course/lesson-lab.ts';
import { lessons } from '../course/lessons.ts';
import { play } from './cases/play.ts';
import { pinned, web, type Step } from './cases/steps.ts';
import { checked } from './checks.ts';

/* Services whose tasks all run, but which log errors or fail requests. */

const calm = /nothing to do|scheduler/;

async function answer(lab: Lab, name: string): Promise<string> {
  const explanation = await checked(lab, { about: 'name', name });
  return `${explanation.question} ${explanation.answer}`.replaceAll('`', '');
}

async function frontDoor(stepId: string) {
  const { lesson } = lessons.find((each) => each.lesson.id === 'front-door')!;
  const step = lesson.steps.find(({ id }) => id === stepId)!;
  const local = await labAt(lesson, step);
  const { lab } = local;
  const run = async (line: string, seconds = 1): Promise<void> => {
    await runCommand(lab, 'swarm-manager', line);
    await advanceTo(lab, lab.now + seconds * second);
  };
  return { lab, run, solve: () => solveStep(local, lesson, step) };
}

it('tells what a proxy on a worker keeps logging, until it has moved', async () => {
  const { lab, run, solve } = await frontDoor('proxy');
  await run('docker stack deploy -c front.yml front', 30);
  for (const name of ['front_proxy', 'front_proxy.1'])
    expect(await answer(lab, name)).toMatch(/is a worker.*keeps logging.*not a swarm manager/);
  await run('curl shop.lab.test');
  for (const name of ['front_proxy', 'site_shop'])
    expect(await answer(lab, name)).toMatch(/request to shop.lab.test(?=.*404)(?=.*not a swarm manager)/);
  expect(await answer(lab, 'site_blog')).toMatch(calm);
  await solve();
  for (const name of ['front_proxy', 'site_shop']) expect(await answer(lab, name)).not.toMatch(/404|swarm manager/);
});

it('blames a 404 on the labels of the service that it was meant for, until they are fixed', async () => {
  const { lab, run, solve } = await frontDoor('route');
  const labels = '    labels: {traefik.enable: "true", traefik.http.routers.shop.rule: "Host(`shop.lab.test`)"}';
  await run(`sed -i 's/hostname: shop/&\\n${labels}/' site.yml; docker stack deploy -c site.yml site`, 60);
  await run('curl shop.lab.test');
  for (const name of ['site_shop', 'site_shop.1']) {
    const text = await answer(lab, name);
    expect(text).toMatch(/404.*deploy\.labels/);
    expect(text).not.toContain('port is missing');
  }
  await solve();
  expect(await answer(lab, 'site_shop')).toMatch(calm);
});

it("quotes the proxy's complaint about a service, until that is fixed", async () => {
  const { lab, run } = await frontDoor('port-missing');
  await run('sleep 20; curl blog.lab.test');
  expect(await answer(lab, 'site_blog')).toMatch(/port is missing.*404/);
  expect(await answer(lab, 'site_shop')).toMatch(calm);
  await run('docker service update -d --label-add traefik.http.services.blog.loadbalancer.server.port=80 site_blog');
  for (const name of ['site_blog', 'front_proxy']) expect(await answer(lab, name)).toMatch(calm);
});

const loop = (body: string): string => web(pinned, `alpine sh -c 'while :; do ${body}; sleep 5; done'`);
const inside = (line: string): string => `worker1# docker exec $(docker ps -q) ${line}`;
const complaining = loop('[ -e /ok ] || echo "ERROR queue is full"');
const site = web(`-p 80:80 ${pinned}`);
const blocked = [site, 3, 'worker1# iptables -A INPUT -p udp --dport 4789 -j DROP', 'curl -m 1 127.0.0.1'];

it.each<[string, Step[], RegExp]>([
  ['any program that keeps logging errors', [complaining, 20], /keeps logging.*queue is full/],
  ['errors that have stopped', [complaining, 20, inside('touch /ok'), 10], calm],
  ['a single error at the start', [web('', `alpine sh -c 'echo ERROR no cache; sleep 1d'`), 9], calm],
  ['lines that only mention errors', [loop('echo "INFO retried failed jobs"; echo "done, 0 failed"'), 20], calm],
  ['requests for missing pages', [site, 3, 'curl 127.0.0.1/a', 'curl 127.0.0.1/b'], calm],
  ['a page that the server refuses', [site, 3, inside('rm /usr/share/nginx/html/index.html'), 'curl 127.0.0.1'], /403/],
  [
    'a script that waited for its own server',
    [web('', `nginx sh -c 'curl -s localhost; exec nginx -g "daemon off;"'`), 9],
    calm,
  ],
  ['a blocked request', blocked, /request to.*4789/],
  ['a firewall that has been opened since', [...blocked, 'worker1# iptables -F INPUT'], calm],
])('judges %s', async (_, steps, says) => {
  const { lab } = await play(steps, 'web');
  for (const name of ['web', 'web.1']) expect(await answer(lab, name)).toMatch(says);
});
