import { expect, it } from 'vitest';
import { createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';

const lab = createLab(headerOf({ hosts: [{ name: 'one', address: '192.168.99.101' }], swarm: ['one'] }, 'greeters'));

async function type(line: string): Promise<string> {
  const { stdout, stderr } = await runCommand(lab, 'one', line);
  return stdout + stderr;
}

/* Images that tutorials use behind a load balancer, to show which container answers. */
it.each([
  ['dockercloud/hello-world', 80, '-e NAME=you', /<h1>Hello you!<\/h1>[^]*My hostname is who</],
  ['nginxdemos/hello', 80, '', /Server name:<\/span> <span>who</],
  ['nginxdemos/hello:plain-text', 80, '', /^Server address: 172\.17\.0\.\d+:80\nServer name: who\nDate: .*\nURI: \/\n/],
  ['crccheck/hello-world', 8000, '', /Hello World/],
  ['jwilder/whoami', 8000, '', /^I'm who\n$/],
  ['katacoda/docker-http-server:v1', 80, '', /^<h1>This request was processed by host: who<\/h1>\n$/],
  [
    'katacoda/docker-http-server:v2',
    80,
    '',
    /^<h1>New Release! Now v2! This request was processed by host: who<\/h1>\n$/,
  ],
])('%s says who answers', async (image, port, options, said) => {
  await type(`docker run -d --rm --name who -h who -p 8000:${port} ${options} ${image}; sleep 1`);
  expect(await type('curl -s localhost:8000')).toMatch(said);
  await type('docker rm -f who');
});

it('hashicorp/http-echo answers with the given text', async () => {
  await type('docker run -d --rm --name echo -p 5678:5678 hashicorp/http-echo -text=hello; sleep 1');
  expect(await type('curl -s localhost:5678')).toBe('hello\n');
  expect(await type('docker run --rm hashicorp/http-echo')).toMatch(/Missing -text option!\n$/);
});

it('DockerCoins are mined by its five services', async () => {
  const services = ['rng', 'hasher', 'worker', 'redis'].map(
    (name) =>
      `docker service create -d --network coins --name ${name} ${name === 'redis' ? name : `dockercoins/${name}:v0.1`}`,
  );
  await type(`docker network create -d overlay coins; ${services.join('; ')}`);
  await type('docker service create -d --network coins --name webui -p 8000:80 dockercoins/webui:v0.1; sleep 40');
  const { coins, hashes } = JSON.parse(await type('curl -s localhost:8000/json')) as Record<string, unknown>;
  // A unit of work takes the worker 0.3 s, and one hash in sixteen is a coin.
  expect(Number(hashes)).toBeGreaterThan(60);
  expect(Number(coins)).toBeGreaterThan(0);
  expect(await type('docker service logs --raw --tail 1 worker')).toMatch(/\d+ units of work done|Coin found/);
  const redis = 'docker exec $(docker ps -qf name=redis) redis-cli';
  expect(Number(await type(`${redis} HLEN wallet`))).toBeGreaterThan(0);
  expect(await type(`${redis} HSET h a 1 b 2; ${redis} HINCRBY h a 4; ${redis} HGET h a; ${redis} HGETALL h`)).toBe(
    '2\n5\n5\na\n5\nb\n2\n',
  );
  expect(
    await type(`${redis} HDEL h a; ${redis} HEXISTS h a; ${redis} HKEYS h; ${redis} HVALS h; ${redis} GET h`),
  ).toBe('1\n0\nb\n2\nWRONGTYPE Operation against a key holding the wrong kind of value\n\n');
});
