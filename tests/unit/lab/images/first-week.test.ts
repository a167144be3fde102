import { beforeAll, expect, test } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';

/* What the real programs can do either works, or says that it isn't emulated. */

const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'first-week'));
const run = (line: string) => runCommand(lab, 'swarm-manager', `exec 2>&1\n${line}`);
const redis = 'docker exec cache redis-cli';

beforeAll(() => run('docker run -d --name cache redis; docker network create back; apt-get update'), 60_000);

test.each([
  `${redis} zadd scores 1 joe`,
  `${redis} PUBLISH news hi`,
  `${redis} json.get a`,
  `${redis} set a 1 ex 10`,
  `${redis} select 1`,
  `${redis} info memory`,
  'dig google.com mx',
  'docker completion bash',
  'docker bake',
])('%s is refused in one line', async (line) => {
  const { exit, stdout } = await run(line);
  expect([exit, stdout.trim()]).toEqual([1, expect.stringMatching(/^.* is not emulated by Swarmbox\.?$/)]);
});

test.each([
  [`${redis} zad a`, /^ERR unknown command 'zad'/],
  [`${redis} set b 1 nx; ${redis} set b 2 nx; ${redis} get b`, /^OK\n\n1\n$/],
  [
    `docker run -d --name safe redis --appendonly yes; sleep 1; docker exec safe redis-cli set a kept
    docker kill safe; docker start safe; sleep 1; docker exec safe redis-cli get a`,
    /\nkept\n$/,
  ],
  [
    'docker run -d -p 9200:9200 elasticsearch:7.17.9; sleep 1; curl -si -X PUT localhost:9200/shop',
    / 501 [^]*not emulated/,
  ],
  ['docker run --rm curlimages/curl -sS localhost:1', /\ncurl: \(7\) .*\n$/],
  ['dig +short google.com; dig +short @8.8.8.8 google.com', /^(203\.0\.113\.20\n){2}$/],
  ['host google.com; host 8.8.8.8', /has address 203\.0\.113\.20\n.*pointer dns\.google\.\n$/],
  ['getent hosts google.com 1.1.1.1', /^203\.0\.113\.20 +google\.com\n1\.1\.1\.1 +one\.one\.one\.one\n$/],
  ['docker run --rm alpine nslookup google.com', /Address: 203\.0\.113\.20\n/],
  ['docker run --rm --network back alpine nslookup google.com', /127\.0\.0\.11[^]*Address: 203\.0\.113\.20\n/],
  ['nslookup google.com 10.9.9.9', /no servers could be reached/],
  ['host kernel.org', /^Swarmbox knows only a few names.*\n.*NXDOMAIN/],
  ['host nosuch', /^Host nosuch not found/],
  ['apt-get install -y nginx', /\nThe package nginx is not emulated by Swarmbox, so .* nothing listens.*\n$/],
  ['apt-get install -y htop tmux telnet', /\nSwarmbox .* can't run their programs: htop tmux\n$/],
  ['docker run --rm alpine apk add redis make curl', /\nThe package redis .*\nSwarmbox .*: make\n$/],
])('%s prints %s', async (line, printed) => {
  expect((await run(line)).stdout).toMatch(printed);
});
