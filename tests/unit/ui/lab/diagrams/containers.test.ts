import { beforeEach, expect, test } from 'vitest';
import { DrawnLab, shapesIn, wordsIn, wordsOf, workloadsIn } from './drawn-lab.ts';

const host = 'swarm-manager';

let lab: DrawnLab;
beforeEach(async () => {
  lab = DrawnLab.of(1, 1, false);
  await lab.run(`docker run -d --name web -p 8080:80 nginx; docker run -d --name web2 -e KEY=hunter2 nginx
    docker run -d --name db postgres; sleep 9; docker exec web touch note`);
});

test('a host has images, running and stopped containers, and a file that only one of them has', async () => {
  const picture = await lab.picture('containers');
  expect(workloadsIn(picture, host).map(({ name, look, word }) => [name, look, word])).toEqual([
    ['web', 'new', 'Up'],
    ['web2', 'new', 'Up'],
    ['db', 'past', 'Exited (1)'],
  ]);
  const words = wordsIn(picture, host);
  expect(words.filter((text) => /^Image|file|KEY/.test(text))).toEqual([
    'Its own file: /note',
    'KEY=…',
    'Image nginx',
    'Image postgres',
  ]);
  expect([picture.sentence, ...words].join()).not.toMatch(/swarm|task|replica|standalone/i);
  expect(wordsIn(await lab.picture('containers', { withheld: true }), host)).toEqual([]);
});

test('a request follows the published port, and another port leads nowhere', async () => {
  await lab.run('curl localhost:8080');
  const picture = await lab.picture('containers');
  const { from, to } = picture.links!.find(({ pulse }) => pulse)!;
  expect(wordsOf(shapesIn(picture, host).filter(({ id }) => id === from || id === to))).toEqual([
    'Host port 8080',
    'Container port 80',
  ]);
  await lab.run('curl localhost');
  expect(wordsIn(await lab.picture('containers'), host).slice(0, 2)).toEqual(['Host port 80', 'leads to no container']);
});

test.each([
  ['ends', 'sleep 30'],
  ['is interrupted', 'pkill -f "docker pul[l]"'],
  ['loses its engine', 'systemctl stop docker docker.socket'],
])('a download is drawn until it %s', async (_, end) => {
  await lab.run('docker rm db; docker rmi postgres');
  await lab.run('docker pull postgres >/dev/null 2>&1 & sleep 1');
  const during = await lab.picture('containers');
  expect(wordsIn(during, host).join()).toContain('Image postgres,downloading…');
  expect(during.sentence).toBe('Docker is downloading the image `postgres` to this host.');
  await lab.run(end);
  expect(wordsIn(await lab.picture('containers'), host).join()).not.toContain('downloading');
});
