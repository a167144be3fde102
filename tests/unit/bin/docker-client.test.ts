// @module-tag full
import { spawnSync } from 'node:child_process';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { asCommand, createTracker, fillLine, starts } from '../../../src/lessons/index.ts';
import { advanceTo, createLab, runCommand } from '../../../src/lab/index.ts';
import { twinLine, twinOf } from '../../../src/twin/index.ts';
import { missing } from '../../support/missing.ts';
import { realClient, ServedLab, type CommandResult } from './served.ts';
import { readLesson } from '../../support/content.ts';

const firstSwarm = await readLesson('first-swarm');

/*
 * Runs the same lines with the real client over a socket, if this machine has one, and otherwise with our own: the
 * answers must be the same. The name of the suite shows which client is used.
 */
const client = realClient === undefined ? 'our own client, for want of a real one on PATH' : `docker ${realClient}`;
if (realClient === undefined) missing('a docker client', 'the real client on our engines');

const manager = 'swarm-manager';

async function open(
  start: keyof typeof starts,
): Promise<[ServedLab, (line: string, host?: string) => Promise<CommandResult>]> {
  const served = await ServedLab.open(starts[start], 20);
  const type = async (line: string, host = manager): Promise<CommandResult> =>
    realClient === undefined ? served.ours(host, line) : served.real(host, line);
  return [served, type];
}

it(`first lesson: each step is solved by its solution, typed into ${client}`, async () => {
  const [served, type] = await open('T3');
  const settles = (tracker: ReturnType<typeof createTracker>): Promise<void> =>
    expect
      .poll(
        () => {
          tracker.update(served.lab.view());
          return tracker.settled();
        },
        { timeout: 30_000 },
      )
      .toBe(true);
  try {
    for (const step of firstSwarm.steps) {
      const tracker = createTracker(step, served.lab.view());
      for (const action of [...(step.setup ?? []), ...step.solution]) {
        const command = asCommand(firstSwarm, action);
        if (typeof action === 'object' && 'type' in action) served.lab.input(action);
        if (typeof action === 'object' && 'until' in action)
          await settles(createTracker({ ...step, checks: [action.until] }, served.lab.view()));
        if (!command) continue;
        const line = fillLine(command.line, served.lab.view());
        // The real client runs in this machine's shell, where the lab's addresses mean something else.
        const result = line.startsWith('docker ') ? type(line, command.host) : served.ours(command.host, line);
        expect(await result, line).toMatchObject({ exit: 0 });
      }
      await settles(tracker);
    }
  } finally {
    served.close();
  }
});

describe(client, () => {
  let served: ServedLab;
  let type: (line: string, host?: string) => Promise<CommandResult>;
  beforeAll(async () => ([served, type] = await open('S3')));
  afterAll(() => served.close());

  it('deploys a stack and lists it', async () => {
    const file = `services:
  web: { image: "nginx:1.27", ports: ["8080:80"], deploy: { replicas: 3, update_config: { failure_action: rollback, monitor: 1s } } }
  cache: { image: "redis:7", deploy: { update_config: { monitor: 1s } } }
`;
    const { stdout } = await type(`docker stack deploy --detach=false -c - app <<'E'\n${file}E`);
    expect(stdout).toMatch(/^Creating network app_default\nCreating service app_(web|cache)\n/);
    expect((await type('docker stack ls')).stdout).toMatch(/^NAME +SERVICES\napp +2\n$/);
    if (realClient !== undefined) expect((await type('docker plugin ls')).stdout).toMatch(/^ID +NAME .*\n$/);
    const services = await type(`docker stack services app --format '{{.Name}} {{.Replicas}} {{.Ports}}'`);
    expect(services.stdout.trim().split('\n').sort()).toEqual(['app_cache 1/1 ', 'app_web 3/3 *:8080->80/tcp']);
  });

  it('rolls an update out, and one that fails back', async () => {
    const good = await type('docker service update --quiet --image nginx:1.29 app_web');
    expect(good).toMatchObject({ stdout: 'app_web\n', exit: 0 });
    const bad = await type('docker service update --detach=false --image nginx:nosuch app_web');
    // The client asks five times a second: it may miss how the rollback began, or how it ended.
    expect(bad).toMatchObject({
      exit: 0,
      stdout: expect.stringMatching(/^rollback: (update rolled back due to failure|rollback completed)/m),
    });
    const image = `docker service inspect --format '{{.Spec.TaskTemplate.ContainerSpec.Image}} {{.UpdateStatus.State}}' app_web`;
    await expect
      .poll(async () => (await type(image)).stdout)
      .toMatch(/^nginx:1\.29(@sha256:\w{64})? rollback_completed\n$/);
    const history = await type(`docker service ps --format '{{.Image}} {{.DesiredState}}' app_web`);
    expect(history.stdout).toContain('nginx:nosuch Shutdown\n');
  });

  it('follows a log to the end of its container', async () => {
    await type(`docker run -d --name talk alpine sh -c 'for i in 1 2 3; do echo $i; sleep 5; done; echo bye >&2'`);
    expect(await type('docker logs -f talk')).toEqual({ stdout: '1\n2\n3\n', stderr: 'bye\n', exit: 0 });
  });

  it('shows events, and the resources that containers use', async () => {
    // The lab's time runs ahead of this machine's, which the client uses to compute ages.
    const now = Math.ceil(served.lab.now / 1e6);
    const events = await type(
      `docker events --since ${String(now - 600)} --until ${String(now)} --filter container=talk --format '{{.Type}} {{.Action}}'`,
    );
    expect(events.stdout).toBe('container create\ncontainer start\ncontainer die\n');
    await type('docker run -d --name busy nginx:1.27');
    const { stdout } = await type(`docker stats --no-stream --format '{{.Name}} {{.CPUPerc}} {{.MemUsage}}' busy`);
    expect(stdout).toMatch(/^busy \d+\.\d\d% [\d.]+MiB \/ [\d.]+GiB\n$/);
  });

  it('transfers bytes that are not text', async () => {
    // A piece ends in the middle of a character, and so does the file.
    const file = String.raw`cd $(mktemp -d) && printf 'a\377\000\355\225|\355\225\234\342' > x.bin`;
    const base64 = 'Yf8A7ZV87ZWc4g==\n';
    const copied = await type(
      `${file} && docker cp -q x.bin busy:/tmp/ && docker cp -q busy:/tmp/x.bin y.bin && base64 y.bin`,
    );
    expect(copied.stdout).toBe(base64);
    expect((await type(`${file} && docker run --rm -i alpine cat < x.bin | base64`)).stdout).toBe(base64);
  });

  it('builds from compressed archives, and unpacks those that it is given', async () => {
    const files = [
      'd=$(mktemp -d) && mkdir $d/ctx && cd $d/ctx',
      'for i in $(seq 99); do echo "line $i of a long text"; done > long.txt && tar czf inner.tar.gz long.txt',
      `printf 'FROM alpine\\nADD inner.tar.gz /in/\\nCOPY inner.tar.gz /\\nCMD tail -n 1 /in/long.txt; tar xzOf /inner.tar.gz | wc -l\\n' > Dockerfile`,
      'tar czf ../ctx.tar.gz . && cd ..',
    ].join(' && ');
    const built = await type(
      `${files} && docker build -q -t packed - < ctx.tar.gz 2>/dev/null && docker run --rm packed`,
    );
    expect(built.stdout).toMatch(/^sha256:[0-9a-f]{64}\nline 99 of a long text\n99\n$/);
    const saved = await type(
      'docker save packed | gzip > /tmp/$$.tar.gz; docker load -i /tmp/$$.tar.gz; rm /tmp/$$.tar.gz',
    );
    expect(saved.stdout).toBe('Loaded image: packed:latest\n');
  });

  it('runs a shell in a container: through a pipe, and on a terminal', async () => {
    expect(await type(`echo 'echo $((6*7)); exit 3' | docker exec -i busy sh`)).toEqual({
      stdout: '42\n',
      stderr: '',
      exit: 3,
    });
    expect((await type('docker exec -it busy true < /dev/null')).stderr).toMatch(
      Number.parseInt(realClient ?? '28', 10) >= 29
        ? /^cannot attach stdin to a TTY/
        : /^the input device is not a TTY\n$/,
    );
    // script(1) provides a terminal.
    const inTerminal = `docker exec -it busy sh -c 'tty; exit 4'`;
    const script = realClient !== undefined && /util-linux/.test(spawnSync('script', ['--version']).stdout.toString());
    const { stdout, exit } = script
      ? await type(`script -qec "${inTerminal}" /dev/null`)
      : await served.ours(manager, inTerminal, { terminal: { cols: 80, rows: 24 } });
    expect([stdout, exit]).toEqual(['/dev/pts/0\r\n', 4]);
  });

  it('describes the swarm, and the lab that is made of it is the same', async () => {
    await type('docker service create -d --name db -e MYSQL_ROOT_PASSWORD=hunter2 -p 3306 mysql:8.4');
    await type('docker node update --availability drain swarm-worker2');
    const tasks = "docker node ps -f desired-state=running --format '{{.ID}} {{.Name}} {{.Node}}' $(docker node ls -q)";
    const seen = ['docker service ls', 'docker node ls', tasks];
    const running = "docker service ls --format '{{.Replicas}}' | sort -u";
    await expect.poll(async () => (await type(running)).stdout).toBe('1/1\n3/3\n');
    const { header } = twinOf((await type(twinLine)).stdout);
    const originals = await Promise.all(seen.map(async (line) => (await type(line)).stdout));
    const twin = createLab(header);
    await advanceTo(twin, twin.now + 60_000_000);
    for (const [i, line] of seen.entries())
      expect((await runCommand(twin, manager, line)).stdout, line).toBe(originals[i]);
  });
});
