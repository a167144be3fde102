import { appendFileSync, cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { kitOnLaptop, laptop } from '../kit/hosts.ts';
import type { HostAddress } from '../scenario.ts';
import { quote } from './command.ts';
import type { Host } from './host.ts';
import type { Job, Kit } from './job.ts';
import { Lab } from './lab.ts';
import type { Hosts, ScenarioHost } from './perform.ts';

/** Seconds that the kit may take to start, which in User-mode Linux is long. */
const startLimit = 3600;

/** Boots a laptop with the kit on it. If the laptop isn't one of `nodes`, it starts those hosts too. */
export async function startKit(job: Job, kit: Kit, nodes: readonly HostAddress[]): Promise<Hosts> {
  const hubLog = join(job.disks, 'hosts', laptop.host, 'var/log/docker-hub.log');
  const lab = await Lab.start(job, [laptop], (request) => appendFileSync(hubLog, `${request}\n`));
  const machine = lab.host(laptop.host);
  cpSync(kit.folder, join(machine.disk, kitOnLaptop), { recursive: true });
  cpSync(kit.plugins, join(machine.disk, 'root/.docker/cli-plugins'), { recursive: true });
  const [base] = /(?<=^FROM )docker:\S+/m.exec(readFileSync(join(kit.folder, 'Dockerfile'), 'utf8'))!;
  const certificates = '/etc/ssl/certs/ca-certificates.crt';
  await machine.output(
    `docker create --name dind ${kit.dind} sh && docker cp ${certificates} dind:${certificates} && ` +
      `docker commit dind ${base} && docker rm --volumes dind && docker rmi ${kit.dind}`,
  );

  const inKit = (line: string): string => `cd ${kitOnLaptop}\n${line}`;
  const onLaptop = {
    ...forward(machine, laptop.addr, inKit),
    powerOn: () => machine.powerOn(),
    powerOff: () => machine.powerOff(),
  };
  const kitHost = ({ host, addr }: HostAddress): ScenarioHost => ({
    ...forward(machine, addr, (line, tty) =>
      inKit(`docker compose exec ${tty ? '' : '-T '}${host} bash -c ${quote(line)}`),
    ),
    powerOn: async () => void (await onLaptop.output(`docker compose up -d --wait --no-deps ${host}`)),
    powerOff: async () => void (await onLaptop.output(`docker compose kill ${host}`)),
  });
  const hosts = new Map(nodes.map((node) => [node.host, node.host === laptop.host ? onLaptop : kitHost(node)]));

  if (!hosts.has(laptop.host)) {
    const up = await onLaptop.run(`docker compose up -d --wait ${[...hosts.keys()].join(' ')}`, { limit: startLimit });
    if (up.exit !== 0) throw new Error(`The kit didn't start:\n${up.stderr}`);
  }
  const noFaults = (): Promise<void> => Promise.reject(new Error("The kit can't cut or limit a link."));
  return { host: (name) => hosts.get(name)!, faults: { cut: noFaults, limitSize: noFaults } };
}

/** A host whose commands run on `machine`, as `wrap` rewrites them. */
function forward(
  machine: Host,
  address: string,
  wrap: (line: string, tty?: boolean) => string,
): Omit<ScenarioHost, 'powerOn' | 'powerOff'> {
  return {
    address,
    run: (line, options) => machine.run(wrap(line, options.tty), options),
    output: (line, input) => machine.output(wrap(line), input),
    stopEngine: async () => void (await machine.output(wrap('systemctl stop docker docker.socket'))),
    startEngine: async () => void (await machine.output(wrap('systemctl start docker || true'))),
  };
}
