import { expect, test } from 'vitest';
import { advanceTo, createLab, isHeader, runCommand } from '../../../src/lab/index.ts';
import type { SharedLab } from '../../../src/sharing/index.ts';
import { beginnings, type Beginning } from '../../../src/site/derived/beginnings.ts';
import { canLose, newLab, type NewLab } from '../../../src/site/derived/new-lab.ts';
import { transcriptText } from '../../../src/site/derived/transcript-text.ts';

const chosen: NewLab = {
  managers: 3,
  workers: 2,
  others: 1,
  formed: true,
  places: 1,
  latency: 0,
  images: {},
  beginning: 'empty',
};

async function started({ script, until }: SharedLab) {
  expect(isHeader(script.header)).toBe(true);
  const lab = createLab(script.header);
  lab.replay(script.lines);
  await advanceTo(lab, until);
  const run = async (command: string): Promise<string> => (await runCommand(lab, 'swarm-manager', command)).stdout;
  return Object.assign(run, { links: () => lab.view().faults.links });
}

test('a new lab has the hosts that were chosen', async () => {
  const run = await started(newLab(chosen, 'lab'));
  expect(await run("docker node ls --format '{{.ManagerStatus}}' | sort | uniq -c")).toMatch(
    /2 \s*1 Leader\s+2 Reachable/,
  );
  expect(await run('cat /etc/hosts')).toContain('host1');
  const apart = await started(newLab({ ...chosen, formed: false, beginning: 'shop' }, 'lab'));
  expect(await apart("docker info --format '{{.Swarm.LocalNodeState}}'")).toBe('inactive\n');
});

test('the largest lab of all works in several places', async () => {
  const run = await started(newLab({ ...chosen, managers: 7, workers: 23, others: 0, places: 3, latency: 40 }, 'lab'));
  expect(await run('docker node ls -q | wc -l')).toBe('30\n');
  const slow = /time=(\d+)/;
  expect(Number(slow.exec(await run('ping -c1 swarm-manager2'))?.[1])).toBeGreaterThanOrEqual(80);
  expect(Number(slow.exec(await run('ping -c1 swarm-manager4'))?.[1] ?? 0)).toBeLessThan(5);
  await run('sleep 60');
  expect(await run("docker node inspect -f '{{.Spec.Labels.place}}' swarm-manager2")).toBe('b\n');
  // A distance is no fault.
  expect(run.links()).toEqual([]);
});

test.each(Object.keys(beginnings) as Beginning[])(
  'a lab that begins with %s runs on one host, too',
  async (beginning) => {
    for (const size of [
      { managers: 1, workers: 0 },
      { managers: 3, workers: 2 },
    ]) {
      const run = await started(newLab({ ...chosen, ...size, others: 0, beginning }, 'lab'));
      await run('sleep 60');
      const services = (await run("docker service ls --format '{{.Replicas}}'")).trim().split('\n').filter(Boolean);
      const behind = services.filter((each) => !/^(\d+)\/\1$/.test(each));
      expect(services.length > 0).toBe(beginning !== 'empty');
      expect(behind.length > 0, services.join()).toBe(beginning === 'trouble');
    }
  },
);

test('images behave as they are described', async () => {
  const images = { 'team/app': { port: 3000, answers: { '*': { status: 500 } } } };
  const run = await started(newLab({ ...chosen, images }, 'lab'));
  await run('docker service create -q -p 3000:3000 team/app:7');
  expect(await run("curl -s -o /dev/null -w '%{http_code}' localhost:3000")).toBe('500');
});

test('a swarm can lose fewer than half of its managers', () => {
  expect([1, 2, 3, 4, 5, 6, 7].map(canLose)).toEqual([0, 0, 1, 1, 2, 2, 3]);
});

test('a transcript is Markdown, whatever the output contains', () => {
  const commands = [
    { host: 'a', command: 'hostname', output: 'a\n' },
    { host: 'a', command: 'cat note.md', output: '```\n# not a heading\n```' },
    { host: 'b', command: 'true', output: '' },
  ];
  expect(transcriptText('My lab', commands)).toBe(
    '# My lab\n\n## a\n\n````console\n$ hostname\na\n$ cat note.md\n```\n# not a heading\n```\n````\n\n## b\n\n```console\n$ true\n```\n',
  );
});
