import { expect, it, test } from 'vitest';
import type { BuildItem, BuildProgress } from '../../../../src/emulator/api/index.ts';
import { unpackArchive } from '../../../../src/emulator/host/archives/tar.ts';
import { Channel, millisecond, second } from '../../../../src/emulator/sim/index.ts';
import { FakeEngine, start } from './fake-engine.ts';

const id = `sha256:${'ab'.repeat(32)}`;
const at = (seconds: number): number => start + seconds * second;
const trace = (aux: BuildProgress): BuildItem => ({ id: 'moby.buildkit.trace', aux });

/** Two vertices: a file transfer, and a command that prints for 3.5 s. */
const story: readonly (readonly [after: number, item: BuildItem])[] = [
  [
    0.1,
    trace({ vertexes: [{ digest: 'a', name: '[internal] load build definition from Dockerfile', started: at(0.1) }] }),
  ],
  [
    0.1,
    trace({
      statuses: [
        {
          id: 'transferring dockerfile:',
          vertex: 'a',
          current: 1234,
          total: 0,
          started: at(0.1),
          timestamp: at(0.12),
          completed: at(0.12),
        },
      ],
    }),
  ],
  [
    0.12,
    trace({
      vertexes: [
        {
          digest: 'a',
          name: '[internal] load build definition from Dockerfile',
          started: at(0.1),
          completed: at(0.12),
        },
        { digest: 'b', name: '[2/2] RUN make' },
      ],
    }),
  ],
  [0.2, trace({ vertexes: [{ digest: 'b', name: '[2/2] RUN make', started: at(0.2) }] })],
  [1, trace({ logs: [{ vertex: 'b', data: 'making', timestamp: at(1) }] })],
  [3.7, trace({ vertexes: [{ digest: 'b', name: '[2/2] RUN make', started: at(0.2), completed: at(3.7) }] })],
  [3.7, { id: 'moby.image.id', aux: { ID: id } }],
];

/** An engine that answers a build with recorded progress, and a directory with a Dockerfile. */
function building(items = story): FakeEngine {
  const fake = new FakeEngine();
  fake.answerAll(() => {
    const stream = new Channel<BuildItem>();
    for (const [after, item] of items) fake.clock.at(at(after), () => stream.push(item));
    fake.clock.at(at(items.at(-1)![0]) + millisecond, () => stream.close());
    return { status: 200, headers: {}, stream };
  });
  const { files } = fake.host.root;
  files.writeFile('/root/app/Dockerfile', 'FROM x\nRUN make\n', { parents: true });
  files.writeFile('/root/app/main.c', 'int main;\n');
  files.writeFile('/root/other/Dockerfile.dev', 'FROM y\n', { parents: true });
  return fake;
}

test('without a terminal: a paragraph for each vertex', async () => {
  const { stdout, stderr, exit } = await building().run(['docker', 'build', 'app']);
  expect({ stdout, exit }).toEqual({ stdout: '', exit: 0 });
  expect(stderr).toBe(`#0 building with "default" instance using docker driver

#1 [internal] load build definition from Dockerfile
#1 transferring dockerfile: 1.23kB 0.0s done
#1 DONE 0.0s

#2 [2/2] RUN make
#2 0.800 making
#2 DONE 3.5s
`);
});

test('on a terminal: redrawn in place', async () => {
  const { screen, exit } = await building().runOnTerminal(['docker', 'build', 'app'], { cols: 80 });
  expect(exit).toBe(0);
  const frames = screen.split('\x1b[?25l').slice(1);
  // The layout of buildkit's progressui: names on the left, times at the right edge.
  const line = (left: string, right: string): string => `${left.padEnd(79 - right.length)}${right}\r\n`;
  const blue = (text: string): string => `\x1b[34m${text}\x1b[0m`;
  expect(frames.at(-1)).toBe(
    `${'[+] Building 3.6s (2/2) FINISHED'.padEnd(80 - 1 - 14)}docker:default\r\n` +
      blue(line(' => [internal] load build definition from Dockerfile', ' 0.0s')) +
      blue(line(' => => transferring dockerfile: 1.23kB', ' 0.0s')) +
      blue(line(' => [2/2] RUN make', ' 3.5s')) +
      // The client erases the step's output.
      `${' '.repeat(80)}\r\n\x1b[1A\x1b[0G\x1b[?25h`,
  );
  // While it runs, the step's last lines are below it, and the cursor moves up to redraw everything.
  const during = frames.at(-3) ?? '';
  expect(during).toContain('[+] Building 3.');
  expect(during).toMatch(/\(1\/2\) +docker:default\r\n/);
  expect(during).toContain(' => => # making');
  expect(screen).toContain(`${'\x1b[1A'.repeat(5)}\x1b[0G\x1b[?25l`);
  expect(frames.length).toBeGreaterThan(20);
});

test('quiet: only the ID, and a file with it if asked', async () => {
  const fake = building();
  expect(await fake.run(['docker', 'build', '-q', '--iidfile', 'id', 'app'])).toEqual({
    stdout: `${id}\n`,
    stderr: '',
    exit: 0,
  });
  expect(fake.host.root.files.readFile('/root/id')).toBe(id);
});

test('it sends the context, and the Dockerfile from any directory', async () => {
  const fake = building();
  const options = ['-f', 'other/Dockerfile.dev', '-t', 'a', '-t', 'b:1', '--build-arg', 'X=1=2', '--build-arg', 'HOME'];
  await fake.run(['docker', 'image', 'build', ...options, 'app']);
  const { target, body } = fake.requests[0] as { target: string; body: string };
  const query = new URLSearchParams(target.replace(/^.*\?/, ''));
  expect(Object.fromEntries(query)).toMatchObject({
    t: 'a,b:1',
    dockerfile: 'Dockerfile.dev',
    buildargs: '{"X":"1=2","HOME":"/root"}',
  });
  const names = unpackArchive(body)?.map(({ name }) => name);
  expect(names).toEqual(['context', 'context/Dockerfile', 'context/main.c', 'dockerfile/Dockerfile.dev']);
});

test('Ctrl-C cancels it', async () => {
  const { screen, exit } = await building().runOnTerminal(['docker', 'build', '--progress', 'plain', 'app'], {
    keys: [[2 * second, '\x03']],
  });
  expect(screen.endsWith('#2 CANCELED\r\nERROR: failed to solve: Canceled: context canceled\r\n')).toBe(true);
  expect(exit).toBe(1);
});

// Messages of docker/buildx 0.24.0.
it.each([
  [
    [],
    /^ERROR: docker: 'docker buildx build' requires 1 argument\n\nUsage: {2}docker buildx build \[OPTIONS\] PATH \| URL \| -\n/,
    1,
  ],
  [['--nosuch', '.'], /^unknown flag: --nosuch\n\nUsage: {2}docker buildx build \[OPTIONS\] PATH \| URL \| -\n/, 125],
  [['nowhere'], /^ERROR: unable to prepare context: path "nowhere" not found\n$/, 1],
  [['-t', 'Upper', 'app'], /^ERROR: invalid tag "Upper": repository name must be lowercase\n$/, 1],
  [['-q', '--progress=plain', 'app'], /^ERROR: progress=plain and quiet cannot be used together\n$/, 1],
  [['-f', '-', '-'], /^ERROR: invalid argument: can't use stdin for both build context and dockerfile\n$/, 1],
  [['--secret', 'id=a', 'app'], /^docker: 'docker buildx build --secret' is not emulated by Swarmbox\n$/, 1],
])('docker build %j is refused', async (words, message, status) => {
  const { stderr, exit } = await building().run(['docker', 'build', ...words]);
  expect(stderr).toMatch(message);
  expect(exit).toBe(status);
});

test('an error shows the lines that caused it', async () => {
  const error = 'dockerfile parse error on line 2: unknown instruction: RNU';
  const data = 'FROM x\nRNU a \\\n  b\nCMD c\nCMD d\nCMD e\nCMD f';
  const sources = [{ filename: 'Dockerfile', data, lines: [2, 3] as const }];
  const fake = building([[0.1, { error, errorDetail: { message: error, sources } }]]);
  const { stderr, exit } = await fake.run(['docker', 'build', 'app']);
  expect(exit).toBe(1);
  expect(stderr).toBe(`Dockerfile:2
--------------------
   1 |     FROM x
   2 | >>> RNU a \\
   3 | >>>   b
   4 |     CMD c
--------------------
ERROR: failed to solve: ${error}
`);
});

test('--push: the engine pushes each name, as one more step', async () => {
  const fake = building(story.slice(-1));
  const told = [
    { status: 'The push refers to repository [localhost:5000/app]' },
    { id: '0123456789ab', status: 'Preparing', progressDetail: {} },
    { id: '0123456789ab', status: 'Pushing', progressDetail: { current: 1500, total: 3000 } },
    { id: '0123456789ab', status: 'Pushed', progressDetail: {} },
    { id: 'ba9876543210', status: 'Layer already exists', progressDetail: {} },
  ];
  const build = fake.host.sockets.get('/var/run/docker.sock')!;
  const asked: string[] = [];
  fake.host.sockets.set('/var/run/docker.sock', function* (request, ...rest) {
    if (!request.target.includes('/push')) return yield* build(request, ...rest);
    asked.push(request.target);
    const stream = new Channel<object>();
    for (const item of asked.length > 1 ? [{ error: 'denied' }] : told) stream.push(item);
    stream.close();
    return { status: 200, headers: {}, stream };
  });
  const { stderr, exit } = await fake.run(
    'docker build --push -t localhost:5000/app -t localhost:5000/app:2 app'.split(' '),
  );
  expect(asked).toEqual(['latest', '2'].map((tag) => `/v1.50/images/localhost%3A5000/app/push?tag=${tag}`));
  expect(stderr).toBe(`#0 building with "default" instance using docker driver

#1 pushing localhost:5000/app with docker
#1 pushing layer 0123456789ab 3.00kB / 3.00kB done
#1 pushing layer ba9876543210 done
#1 DONE 0.0s

#2 pushing localhost:5000/app:2 with docker
#2 ERROR: denied
------
 > pushing localhost:5000/app:2 with docker:
------
ERROR: denied
`);
  expect(exit).toBe(1);
});
