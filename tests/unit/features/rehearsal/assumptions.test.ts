import { expect, it } from 'vitest';
import { createLab } from '../../../../src/library/index.ts';
import { rehearse, type RehearsalInput } from '../../../../src/features/rehearsal/model/index.ts';
import { twinLine } from '../../../../src/twin/index.ts';
import { quick, stackOf } from './stacks.ts';

const rehearsed = (input: Omit<RehearsalInput, 'name'>) => rehearse({ name: 'shop', ...quick, ...input });

it('one host is enough, and docker.io/ makes no image your own', async () => {
  const { assumptions, notUp } = await rehearsed({
    stack: stackOf(`services:
  a: { image: "docker.io/grafana/grafana:11.3.0" }
  b: { image: "docker.io/library/nginx:1.27" }
  c: { image: "docker.io/somebody/app:1" }
`),
  });
  expect(notUp).toEqual([]);
  expect(assumptions.map(({ en }) => en)).toEqual([
    expect.stringContaining('The swarm has 1 host (1 manager)'),
    expect.stringMatching(/^Your own images .*: somebody\/app\.$/),
  ]);
});

it("a start script may need a program that only a stand-in lacks, but a known image's programs are checked", async () => {
  const started = 'entrypoint: [sh, /start], configs: [start], deploy: { restart_policy: { delay: 1h } }';
  const text = `services:
  own: { image: "somebody/watcher:1", ${started} }
  known: { image: "alpine:3.19", ${started} }
  frozen: { image: "nginx:1.27", read_only: true, tmpfs: [/var/cache/nginx, /run], deploy: { restart_policy: { delay: 1h } } }
configs: { start: { file: ./start.sh } }
`;
  const { notUp, unchecked } = await rehearsed({ stack: stackOf(text, { 'start.sh': 'exec watcher --dir /in\n' }) });
  expect(unchecked).toMatchObject([{ service: 'own' }]);
  // `docker stack deploy` ignores the key `tmpfs`, so nginx has nowhere to write.
  expect(notUp.map(({ service }) => service).sort()).toEqual(['frozen', 'known']);
});

it("notes on their lines what only the real registry, nodes and swarm know, and only what's new", async () => {
  const file = (tag: string, volumes: string): string => `services:
  web:
    image: nginx:${tag}
    secrets: [key]
    volumes: ${volumes}
  same: { image: "nginx:1.27" }
secrets:
  key: { file: ./key.txt }
`;
  const lab = createLab({ nodes: 1 });
  await lab.writeFile('/root/shop.yml', file('1.25', '[]'));
  const { stdout: swarm } = await lab.run(
    `{ echo a > key.txt; docker stack deploy -d -c shop.yml shop; sleep 20; } > /dev/null; ${twinLine}`,
  );
  const stack = stackOf(file('1.27', '["/srv/nosuch:/data"]'), { 'key.txt': 'b' });
  expect((await rehearsed({ swarm, stack })).unknowns).toMatchObject([
    { kind: 'image', service: 'web', place: { line: 3 } },
    { kind: 'bind-source', service: 'web', place: { line: 5 } },
    { kind: 'secret-content', place: { line: 8 } },
  ]);
});
