/* `node tests/conformance/differential/served.ts`: real clients 28 and 29 against `swarmbox serve`, with both engines. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { engines, type EngineChoice } from '../../../src/emulator/api/releases.ts';
import { comparedClient, missingClient, type RealClient } from '../../support/docker-client.ts';
import { files, manager } from './lab.ts';
import { realClient } from './real-client.ts';

const swarmbox = fileURLToPath(new URL('../../../src/bin/swarmbox.ts', import.meta.url));
const image = `docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Image}}' web`;

/** A short session. Each line has to succeed, and print what its pattern says. */
const session = (client: EngineChoice, engine: EngineChoice): (readonly [line: string, printed: RegExp])[] => [
  [
    `docker version -f '{{.Client.APIVersion}} {{.Server.Version}}'`,
    new RegExp(`^${client === 29 && engine === 29 ? '1.54' : '1.50'} ${engine}\\.`),
  ],
  [`docker node ls --format '{{.Status}}'`, /^(Ready\n){3}$/],
  ['docker service create --name web --replicas 2 -p 8080:80 nginx:1.25', /converged/],
  ['docker service update -q --image nginx:1.27 web', /^web\n$/],
  [`docker service ps -f desired-state=running --format '{{.Image}}' web`, /^(nginx:1\.27\n){2}$/],
  // Client 29 doesn't look up the digest of an updated image.
  [image, client === 29 ? /^nginx:1\.27\n$/ : /^nginx:1\.27@sha256:/],
  ['docker service update -q --rollback web', /^web\n$/],
  [image, /^nginx:1\.25@sha256:/],
  ['docker service scale web=3', /converged/],
  ['docker service ls', /web +replicated +3\/3/],
  ['docker service logs web', /^web\.\d/m],
  ['docker secret create key note.txt && docker service update -q --secret-add key web', /\nweb\n$/],
  ['docker stack deploy -d -c app.yml shop', /Creating service shop_web/],
  ['docker stack deploy -d -c app.yml shop', /Updating service shop_web/],
  ['docker node update --availability drain swarm-worker2', /^swarm-worker2\n$/],
  ['docker run --rm alpine echo hello', /^hello\n$/],
  ['docker images nginx', client === 29 ? /^IMAGE +ID +DISK USAGE.*\nnginx:/ : /^REPOSITORY +TAG.*\nnginx /],
  ['docker system df', /^Images +[1-9]/m],
  ['docker stack rm shop && docker service rm web', /\nweb\n$/],
];

/** @returns a report of each line that went wrong */
async function failuresOf(real: RealClient, client: EngineChoice, engine: EngineChoice): Promise<string[]> {
  const home = mkdtempSync(join(tmpdir(), 'served-'));
  for (const [path, content] of Object.entries(files)) writeFileSync(join(home, path), content);
  const options = ['--engine', String(engine), '--sockets', home, '--rate', '20', '--no-publish'];
  const server = spawn(process.execPath, [swarmbox, 'serve', ...options], { stdio: ['ignore', 'ignore', 'inherit'] });
  const closed = once(server, 'close');
  try {
    const socket = join(home, `${manager}.sock`);
    while (!existsSync(socket) && server.exitCode === null) await sleep(100);
    const type = realClient(real, home, `unix://${socket}`);
    const failures: string[] = [];
    for (const [line, printed] of session(client, engine)) {
      const { stdout, stderr, exit } = await type(line);
      if (exit !== 0 || !printed.test(stdout)) failures.push(`\n$ ${line}\n${stdout}${stderr}(exit ${exit})\n`);
    }
    return failures;
  } finally {
    server.kill();
    await closed;
    rmSync(home, { recursive: true });
  }
}

for (const client of engines) {
  const real = comparedClient(client);
  if (!real) {
    missingClient(client, `client ${client} against swarmbox serve`);
    continue;
  }
  for (const engine of engines) {
    const failures = await failuresOf(real, client, engine);
    console.log(`${failures.join('')}served: client ${client} on Engine ${engine}, ${failures.length} lines failed`);
    if (failures.length > 0) process.exitCode = 1;
  }
}
