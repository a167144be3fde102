import { expect, test } from 'vitest';
import { createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';

/** The percentages of CPU and memory that the container `it` uses after a command line, and its traffic. */
async function statsAfter(line: string): Promise<{ cpu: number; memory: number; traffic: string }> {
  const lab = createLab(headerOf({ hosts: [{ name: 'node1', address: '192.168.99.101' }] }, 'stats'));
  const stats = 'docker stats --no-stream --format {{.CPUPerc}}{{.MemPerc}}{{.NetIO}} it';
  const { stdout } = await runCommand(lab, 'node1', `{ ${line}\n} >/dev/null; ${stats}`);
  const [cpu, memory, traffic = ''] = stdout.trim().split('%');
  return { cpu: Number(cpu), memory: Number(memory), traffic };
}

const nginx = 'docker run -d --name it -p 80:80 nginx; sleep 2';

test('memory follows the image', async () => {
  const database = await statsAfter('docker run -d --name it -e MYSQL_ROOT_PASSWORD=a mysql; sleep 30');
  expect(database.memory).toBeGreaterThan(5);
  expect((await statsAfter(nginx)).memory).toBeLessThan(0.2);
});

test('CPU and traffic follow the load', async () => {
  expect(await statsAfter(nginx)).toMatchObject({ cpu: 0, traffic: '0B / 0B' });
  const busy = await statsAfter(`${nginx}; for i in {1..200}; do curl -s localhost; sleep 0.01; done &`);
  expect(busy.cpu).toBeGreaterThan(0.2);
  expect(busy.traffic).toMatch(/kB \/ .*kB/);
});

test.each([
  ['', 100],
  ['--cpus 0.5', 50],
])('a busy loop takes what it may: %s', async (limit, percent) => {
  const { cpu } = await statsAfter(`docker run -d --name it ${limit} alpine sh -c 'while :; do :; done'`);
  expect(cpu).toBeCloseTo(percent, 0);
});

test('ps and top find the busiest and the largest process', async () => {
  const lab = createLab(headerOf({ hosts: [{ name: 'node1', address: '192.168.99.101' }] }, 'stats'));
  const line = `timeout 2 sh -c 'while :; do :; done' & sleep 1; top -bn1 | sed -n 8p; ps -eo comm= --sort=-rss | head -1`;
  expect((await runCommand(lab, 'node1', line)).stdout).toMatch(/ R +(99|100)\.\d .* sh\ndockerd\n$/);
});
