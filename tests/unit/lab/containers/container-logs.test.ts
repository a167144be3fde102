import { beforeEach, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/*
 * Tests the files of container logs, their rotation, and what happens when they fill a disk. Names, options and messages
 * are those of moby 28 (daemon/logger).
 */

let lab: Lab;

beforeEach(() => {
  lab = createLab(headerOf({ hosts: [{ name: 'node1', address: '192.168.99.101' }] }, 'logs'));
});

const typed = async (line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, 'node1', line);
  return stdout + stderr;
};
const log = "$(docker inspect -f '{{.LogPath}}' app)";
const size = async (path = log): Promise<number> => Number(await typed(`stat -c %s ${path}`));
const used = async (): Promise<number> => Number((await typed("df / | awk 'END {print $3}'")).trim());

describe('a container’s log', () => {
  it('is a file of JSON lines, as large as its text', async () => {
    await typed('docker run --name app alpine sh -c \'echo "1 < 2"; echo 한글 >&2\'');
    expect(await typed(`cat ${log}`)).toMatch(
      /^{"log":"1 \\u003c 2\\n","stream":"stdout","time":"[^"]+\.\d{9}Z"}\n{"log":"한글\\n","stream":"stderr","time":"[^"]+Z"}\n$/,
    );
    expect(await size()).toBe(Number(await typed(`cat ${log} | wc -c`)));
    expect(await typed(`tail -n 1 ${log}`)).toContain('한글');
  });

  it('is empty after truncate or a redirection, and cannot be written', async () => {
    await typed('docker run --name app alpine echo one');
    expect(await typed(`truncate -s 0 ${log}; docker logs app; docker start app; sleep 1; docker logs app`)).toBe(
      'app\none\n',
    );
    expect(await typed(`> ${log}; wc -c < ${log}`)).toBe('0\n');
    expect(await typed(`echo more >> ${log}`)).toContain('Permission denied');
  });

  it('goes with its container, and its folder too', async () => {
    await typed('docker run -d --name app -e MEGABYTES=100 demo/chatty:1');
    const before = await used();
    await typed('sleep 5; docker rm -f app');
    expect(await used()).toBeLessThan(before);
    expect(await typed('ls /var/lib/docker/containers')).toBe('');
  });

  it('takes space after its file was removed, until the container ends', async () => {
    await typed('docker run -d --name app demo/chatty:1; sleep 10');
    const before = await used();
    await typed(`rm ${log}`);
    expect(await used()).toBeGreaterThanOrEqual(before);
    await typed('docker restart app');
    expect(await used()).toBeLessThan(before - 300_000);
  });
});

describe('a log file that is changed while its container runs', () => {
  /** Writes `lines` lines at once, then one each second. */
  const writer = (lines: number): string => `alpine sh -c 'seq ${lines}; while :; do sleep 1; echo tick; done'`;
  const truncate = 'sleep 3; truncate -s 0 /var/lib/docker/containers/*/*-json.log; sleep 3';
  const briefly = (command: string): Promise<string> => typed(`timeout 5 ${command} | uniq; echo \${PIPESTATUS[0]}`);

  it('makes --tail hang and -f miss new lines after truncate, until a restart', async () => {
    await typed(`docker run -d --name app ${writer(50)}; ${truncate}`);
    expect(await briefly('docker logs app')).toBe('tick\n0\n');
    expect(await briefly('docker logs --tail 2 app')).toBe('124\n');
    expect(await briefly('docker logs --tail 0 app')).toBe('0\n');
    expect(await briefly('docker logs -f --tail 0 app')).toBe('124\n');
    expect(await briefly('docker logs -f app')).toBe('tick\n124\n');
    await typed('docker restart -t 0 app; sleep 3');
    expect(await briefly('docker logs --tail 2 app')).toBe('tick\n0\n');
    expect(await briefly('docker logs -f --tail 0 app')).toBe('tick\n124\n');
  });

  it('makes --tail print nothing if little was truncated, unless it asks for all lines', async () => {
    await typed(`docker run -d --name app ${writer(1)}; ${truncate}`);
    expect(await briefly('docker logs --tail 2 app')).toBe('0\n');
    expect(await briefly('docker logs --tail 100 app')).toBe('tick\n0\n');
  });

  it('recovers at the next rotation, which counts the truncated bytes', async () => {
    await typed(`docker run -d --name app --log-opt max-size=4k ${writer(40)}; ${truncate}`);
    expect(await briefly('docker logs --tail 1 app')).toBe('124\n');
    await typed('sleep 15');
    expect(await briefly('docker logs --tail 1 app')).toBe('tick\n0\n');
  });

  it('affects the logs of a service in the same way', async () => {
    await typed(`docker swarm init; docker service create --name api ${writer(50)}; ${truncate}`);
    expect(await briefly('docker service logs --raw api')).toBe('tick\n0\n');
    expect(await briefly('docker service logs --raw --tail 1 api')).toBe('124\n');
    await typed('rm /var/lib/docker/containers/*/*-json.log');
    expect(await briefly('docker service logs --raw api')).toBe('0\n');
  });

  it('cannot be read once it is removed, and is empty after a stop', async () => {
    await typed(`docker run -d --name app ${writer(1)}; rm ${log}`);
    expect(await typed('docker logs app')).toMatch(
      /^error from daemon in stream: Error grabbing logs: open \S+-json.log: no such file or directory\n\n$/,
    );
    expect(await typed(`docker stop -t 0 app; docker logs app; wc -c < ${log}`)).toBe('app\n0\n');
  });

  it('loses only the lines of an older file that is removed', async () => {
    await typed(`docker run -d --name app --log-opt max-size=1k --log-opt max-file=2 ${writer(20)}; sleep 1`);
    expect(await typed('docker logs app | head -n 1')).toBe('1\n');
    expect(await typed(`rm ${log}.1; docker logs app | head -n 1`)).toMatch(/^1\d\n$/);
  });
});

describe('rotation', () => {
  it('keeps the newest files, of about the given size', async () => {
    await typed('docker run -d --name app --log-opt max-size=10m --log-opt max-file=3 demo/chatty:1; sleep 5');
    expect(await typed(`ls ${log}*| sed 's/.*json/json/'`)).toBe('json.log\njson.log.1\njson.log.2\n');
    expect(await size(`${log}.2`)).toBeGreaterThanOrEqual(10_000_000);
    expect(await size(`${log}.2`)).toBeLessThan(10_001_000);
    expect(Number.parseInt(await typed(`du -sm $(dirname ${log})`))).toBeLessThan(31);
  });

  it('drops old lines from docker logs', async () => {
    await typed('docker run --name app --log-opt max-size=1k alpine seq 100');
    const lines = (await typed('docker logs app')).trim().split('\n');
    expect(lines.at(-1)).toBe('100');
    expect(lines.length).toBeLessThan(20);
  });

  it('can be the default of an engine, for new containers only', async () => {
    await typed('docker run -d --name old --restart always nginx');
    await typed(`echo '{"log-opts": {"max-size": "5m", "max-file": "2"}}' > /etc/docker/daemon.json`);
    await typed('systemctl restart docker; docker run -d --name new --log-opt max-file=4 nginx');
    const config = "docker inspect -f '{{json .HostConfig.LogConfig}}'";
    expect(await typed(`${config} old`)).toBe('{"Type":"json-file","Config":{}}\n');
    expect(await typed(`${config} new`)).toBe('{"Type":"json-file","Config":{"max-file":"4","max-size":"5m"}}\n');
  });

  it.each([
    ['--log-opt max-size=ten', "failed to initialize logging driver: invalid size: 'ten'"],
    ['--log-opt max-file=0', 'failed to initialize logging driver: max-file cannot be less than 1'],
    ['--log-opt compress=true', 'compress cannot be true when max-file is less than 2 or max-size is not set'],
    ['--log-opt maxsize=10m', "unknown log opt 'maxsize' for json-file log driver"],
  ])('refuses %s in the engine’s words', async (options, words) => {
    expect(await typed(`docker run ${options} alpine true`)).toContain(words);
  });

  it.each([
    [
      '{"log-opts": {"max-file": 3}}',
      'cannot unmarshal number into Go struct field Config.log-opts.max-file of type string',
    ],
    [
      '{"log-opts": {"max-files": "3"}}',
      "failed to set log opts: unknown log opt 'max-files' for json-file log driver",
    ],
  ])('keeps the daemon from starting with %s', async (settings, words) => {
    await typed(`echo '${settings}' > /etc/docker/daemon.json; systemctl restart docker`);
    expect(await typed('journalctl -u docker')).toContain(words);
  });
});

describe('a disk that a log has filled', () => {
  it('takes no images, containers or lines until there is space', async () => {
    await typed('docker run -d --name app -e MEGABYTES=2000 demo/chatty:1; sleep 12');
    expect(await typed('df -h / | tail -n 1')).toMatch(/ 20G +20G +0 100% \/\n$/);
    expect(lab.view().faults.fullDisks).toEqual(['node1']);
    expect(await typed('docker run alpine true')).toContain('no space left on device');
    expect(await typed('docker pull mongo')).toContain('no space left on device');
    expect(await typed('echo hello > file')).toContain('No space left on device');
    expect((await typed('docker logs --tail 3 app')).trim().split('\n')).toHaveLength(3);
    expect(await typed('docker logs app | head -n 1')).toBe('Swarmbox keeps only the end of this log.\n');
    await typed(`docker stop app; truncate -s 0 ${log}`);
    expect(await typed('docker run alpine echo works')).toBe('works\n');
    expect(lab.view().faults.fullDisks).toEqual([]);
  });

  it('gets more space from the map', async () => {
    await typed('docker run -d --name app -e MEGABYTES=2000 demo/chatty:1; sleep 12; docker stop app');
    lab.input({ type: 'disk', host: 'node1', full: false });
    expect(await typed('df -h / | tail -n 1')).toMatch(/ 40G +20G +20G +50% /);
  });
});

it('counts the layers of images on the disk', async () => {
  const before = await used();
  await typed('docker pull mongo');
  expect(await used()).toBeGreaterThan(before + 500_000);
  await typed('docker rmi mongo');
  expect(await used()).toBe(before);
});
