/*
 * `node bench/docs-test.ts`: the time of `swarmbox test` for a page of twenty commands, compared with `swarmbox lab true`.
 * It compiles the command first, as the package has it.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { median } from './measure.ts';

const commands = `swarm init --advertise-addr <MANAGER-IP>
swarm join --token <TOKEN> <MANAGER-IP>:2377
swarm join --token <TOKEN> <MANAGER-IP>:2377
node ls
network create --driver overlay shop
service create --name web --network shop --replicas 3 --publish 8080:80 nginx:1.25
service create --name cache --network shop redis
service ls
service ps web
service inspect --pretty web
service scale web=5
service update --image nginx:1.27 web
service rollback web
service logs cache
node update --availability drain worker1
service ps web
node update --availability active worker1
service rm web cache
network rm shop
swarm leave`.split('\n');

const folder = mkdtempSync(join(tmpdir(), 'swarmbox-bench-'));
const page = join(folder, 'page.md');

/** Real milliseconds. */
function time(...args: string[]): number {
  const began = performance.now();
  execFileSync(process.execPath, ['lib/esm/swarmbox.js', ...args]);
  return performance.now() - began;
}

try {
  execFileSync(process.execPath, ['scripts/build/compile.ts']);
  writeFileSync(page, commands.map((command) => `Next:\n\n\`\`\`console\n$ docker ${command}\n\`\`\`\n\n`).join(''));
  // The commands that one manager can run show how much of the time is the emulator's.
  const onManager = commands
    .filter((each) => !each.startsWith('swarm'))
    .map((each) => `docker ${each.replace('worker1', 'swarm-worker1')}`);
  const rounds = Array.from({ length: 15 }, () => ({
    idle: time('lab', 'true'),
    test: time('test', page),
    lab: time('lab', '--wait', '1', ...onManager),
  }));
  const idle = median(rounds.map((each) => each.idle));
  for (const [name, { length }] of [
    ['test', commands],
    ['lab', onManager],
  ] as const) {
    const took = median(rounds.map((each) => each[name]));
    console.log(
      `"${name}" with ${length} commands: ${took.toFixed(0)} ms, ${(took / idle).toFixed(2)} times the ${idle.toFixed(0)} ms of "lab true"`,
    );
  }
} finally {
  rmSync(folder, { recursive: true });
}
