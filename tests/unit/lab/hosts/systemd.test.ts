import * as fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import { readFlags } from '../../../../src/emulator/engine/flags.ts';
import { directivesIn, parseSpan, wordsIn } from '../../../../src/emulator/host/systemd/unit-file.ts';
import { parseTime, timestamp } from '../../../../src/emulator/programs/systemd/common.ts';
import { day, minute, second } from '../../../../src/emulator/sim/index.ts';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/* What recordings 130 to 135 don't cover. */

let lab: Lab;

beforeEach(() => {
  const hosts = ['one', 'two'].map((name, n) => ({ name, address: `192.168.99.10${n + 1}` }));
  lab = createLab(headerOf({ hosts, swarm: ['one', 'two'] }, 'systemd'));
});

async function typed(line: string, host = 'one'): Promise<string> {
  const { stdout, stderr } = await runCommand(lab, host, line);
  return stdout + stderr;
}

const dropIn = (text: string): Promise<string> =>
  typed(`d=/etc/systemd/system/docker.service.d; mkdir -p $d; echo '${text}' > $d/a.conf; systemctl daemon-reload`);

async function cutPower(host: string): Promise<void> {
  for (const on of [false, true]) lab.input({ type: 'power', host, on });
  await typed('sleep 5', host);
}

describe('journalctl', () => {
  it.each([
    ['-t a', 'First\nsecond\n'],
    ['-t a -t b -rn 2', 'third\nsecond\n'],
    ['-p err', 'First\n'],
    ['-t a -p 4..notice', 'second\n'],
    ['-g "^(first|third)"', 'First\nthird\n'],
    ['-g Second', ''],
    ['-t a --since "5 sec ago"', 'second\n'],
    ['-t a --until -5s', 'First\n'],
    ['SYSLOG_IDENTIFIER=a PRIORITY=3 + SYSLOG_IDENTIFIER=b', 'First\nthird\n'],
    ['-k -t a', ''],
  ])('filters by %s', async (args, output) => {
    await typed('logger -t a -p user.err First; sleep 10; logger -t a second; echo third | logger -t b');
    expect(await typed(`journalctl -o cat ${args}`)).toBe(output);
  });

  it('follows new lines', async () => {
    expect(await typed('(sleep 1; logger -t a new) & timeout 3 journalctl -ft a -o json | jq .MESSAGE')).toBe(
      '"new"\n',
    );
  });

  it('keeps earlier boots, as last does', async () => {
    await typed('logger -t a before');
    await cutPower('one');
    expect(await typed('journalctl -b -t a; journalctl -b -1 -t a -o cat')).toBe('-- No entries --\nbefore\n');
    expect(await typed('last reboot | grep -c "still running"; dmesg | grep -c "Linux version"')).toBe('2\n1\n');
  });

  it("is bounded, and a flood spares the kernel's lines", async () => {
    expect(Number(await typed('seq 5000 | logger -t a; journalctl -t a | wc -l'))).toBeLessThanOrEqual(2000);
    expect(await typed('dmesg -c -l notice; dmesg')).toMatch(/^\[ +0\.000000\] Linux version .*\n$/);
  });

  it('has the output of containers with the journald driver', async () => {
    await typed('docker run --name job --log-driver journald alpine echo done');
    expect(await typed('journalctl -o cat CONTAINER_NAME=job')).toBe('done\n');
  });
});

describe('units', () => {
  it('name the settings that have no effect', async () => {
    expect(await dropIn('[Service]\nExecStartPost=/bin/true')).toMatch(
      /a\.conf:2: ExecStartPost= is not emulated by Swarmbox/,
    );
  });

  it('take flags from an environment file, after a boot too', async () => {
    await dropIn('[Service]\nEnvironmentFile=-/etc/opts\nExecStart=\nExecStart=/usr/bin/dockerd $OPTS');
    await typed(`echo 'OPTS="-D --label=a=b"' > /etc/opts`);
    await cutPower('one');
    expect(await typed('docker info -f "{{.Debug}} {{.Labels}}"')).toBe('true [a=b]\n');
  });

  it('stay failed without Restart=', async () => {
    await dropIn('[Service]\nRestart=no');
    expect(await typed('systemctl kill -s KILL docker; sleep 9; systemctl is-failed docker')).toBe('failed\n');
  });

  it('work after any sequence of jobs and signals', async () => {
    const jobs = ['start', 'stop', 'restart', 'reload'].map((verb) => `systemctl --no-block ${verb} docker`);
    const steps = fc.constantFrom(...jobs, 'pkill dockerd', 'pkill -9 dockerd', 'sleep 0.3', 'sleep 2');
    for (const sequence of await fc.sample(fc.array(steps, { minLength: 6 }), { numRuns: 25 })) {
      await typed(`${sequence.join('; ')}; sleep 25; systemctl start docker`);
      expect(
        await typed('systemctl is-active docker; pidof dockerd | wc -w; docker node ls -q | wc -l'),
        sequence.join('; '),
      ).toBe('active\n1\n2\n');
    }
  });
});

it('does not prune a container that a restarted engine is bringing back', async () => {
  await typed(
    'docker run -d --name web --restart always nginx; systemctl restart docker; docker system prune -f',
    'two',
  );
  expect(await typed('sleep 5; docker ps --format {{.Names}}', 'two')).toBe('web\n');
});

describe('a node', () => {
  const state = 'systemctl restart docker; docker info -f "{{.Swarm.LocalNodeState}} {{.Swarm.Error}}"';

  it('renews its certificate only while it runs', async () => {
    await typed('systemctl stop docker', 'two');
    lab.input({ type: 'skip', span: 100 * day });
    expect(await typed(state)).toBe('active \n');
    expect(await typed(state, 'two')).toMatch(/^error .* not valid after /);
    const rejoin = 'docker swarm leave; docker swarm join --token $(ssh one docker swarm join-token -q worker) one';
    expect(await typed(rejoin, 'two')).toContain('joined a swarm');
    lab.input({ type: 'skip', span: 100 * day });
    await cutPower('two');
    expect(await typed(state, 'two')).toBe('active \n');
  });

  it("takes its host's new name, which only lasts if it's stored", async () => {
    await typed('hostnamectl set-hostname web; hostname passing; sleep 30', 'two');
    expect(await typed('docker node ls --format {{.Hostname}}')).toBe('one\npassing\n');
    await cutPower('two');
    expect(await typed('docker node ls --format {{.Hostname}}')).toBe('one\nweb\n');
    expect(
      Object.values(lab.view().swarm!.nodes)
        .map(({ hostname }) => hostname)
        .sort(),
    ).toEqual(['one', 'two']);
  });
});

describe('the parsers', () => {
  it('read what was written', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.array(fc.stringMatching(/^[\w =]+$/), { minLength: 1 }), (n, words) => {
        expect(parseSpan(`2min ${n}s`)).toBe(2 * minute + n * second);
        expect(parseTime(timestamp(n * second), 0)).toBe(n * second);
        const [directive] = directivesIn({ path: '', text: `[A]\nB="${words.join('" \\\n"')}"` });
        expect(wordsIn(directive!.value)).toEqual(words);
        expect(readFlags(words.flatMap((word) => ['--label', word]))).toEqual({ labels: words });
      }),
    );
  });

  it('never throw', async () => {
    await fc.assert(
      fc.property(fc.string(), (text) => {
        expect(() => [
          parseTime(text, 0),
          directivesIn({ path: '', text }),
          readFlags(wordsIn(`-${text}`)),
        ]).not.toThrow();
      }),
    );
  });
});
