import { expect } from '@playwright/test';
import { test } from '../embed/host-page.ts';
import { labTime } from '../fixtures.ts';
import { languages } from '../host-terminal.ts';
import { layoutFaults } from '../layout-faults.ts';
import { code, docs, DocsPage } from './docs-site.ts';

test.use({ viewport: { width: 1280, height: 720 } });

const setup = [
  'docker network create -d overlay app',
  'docker service create -d --name api --network app --replicas 4 -p 80:80 --constraint node.role==worker nginx',
  'docker service create -q --name client --network app --constraint node.role==manager alpine sleep 1d',
];
/** Each command, with the address that its picture names. */
const requests = [
  ['curl -sI localhost', 'localhost:80'],
  ['docker exec $(docker ps -q) wget -qO /dev/null api', 'api:80'],
  ['for i in 1 2 3 4; do curl -sI 127.0.0.1; done', '127.0.0.1:80'],
  ['iptables -A OUTPUT -p udp --dport 4789 -j DROP; docker exec $(docker ps -q) wget -T 1 api', 'api:80'],
] as const;

for (const language of languages)
  test(`${language}: the dock shows a request's whole path`, { tag: '@full' }, async ({ page, host, baseURL }) => {
    const blocks = [setup.join('; '), ...requests.map(([line]) => line)].map((line) => code(`$ ${line}`));
    await host(docs(baseURL, blocks.join(''), `blocks lang="${language}"`));
    const reader = new DocsPage(page);
    const diagram = reader.dock.locator('.diagram_diagram');
    await reader.run(0, /manager/);
    for (const [i, [line, address]] of requests.entries()) {
      await reader.button(i + 1).click();
      await expect(diagram.locator('.shapes_sequence')).toContainText(address);
      await expect(diagram.locator('.diagram_sentence > .shapes_pin')).toBeHidden();
      await expect.poll(() => layoutFaults(diagram), { message: line }).toEqual([]);
    }
  });

test('a service’s replicas stay in a row beside its published port', async ({ page, host, baseURL }) => {
  await host(docs(baseURL, code('$ docker service create -d --name web --replicas 4 -p 8080:80 nginx')));
  const reader = new DocsPage(page);
  await reader.run(0);
  const banner = reader.dock.locator('.map-layout_across.map-layout_above', { hasText: ':8080' });
  await expect(banner).toContainText('4 running', labTime);
  const tops = (): Promise<number[]> =>
    banner.locator('.shapes_shape-hex').evaluateAll((all) => all.map((each) => each.getBoundingClientRect().top));
  await expect.poll(async () => new Set(await tops()).size).toBe(1);
});
