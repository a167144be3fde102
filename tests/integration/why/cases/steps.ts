import type { Input } from '../../../../src/lab/index.ts';

/** A command to type, on the first manager unless it begins with `worker1# `; seconds to wait; or another input. */
export type Step = string | number | Input;

/**
 * `subject` is a name, `update NAME`, `first task`, or the latest `command`, `request` or failed `visit`. `says` matches the
 * question and its answer, without markup. `blamed` has the indexes of steps, with `+` between those of one set.
 */
export type Case = readonly [steps: readonly Step[], subject: string, says: RegExp, blamed: string];

export const web = (flags = '', image = 'nginx'): string => `docker service create -d --name web ${flags} ${image}`;
export const update = (flags: string): string => `docker service update -d ${flags} web`;
export const node = (flags: string, name = 'worker1'): string => `docker node update ${flags} swarm-${name}`;
export const power = (name: string, on = false): Input => ({ type: 'power', host: `swarm-${name}`, on });
/** Types into the first step's terminal. */
export const typed = (line: string): Input => ({ type: 'terminal.input', terminal: 't0', data: `${line}\r` });
const between = ['swarm-manager', 'swarm-worker1'] as const;
export const cut: Input = { type: 'link', between, cut: true };
export const pinned = '--constraint node.hostname==swarm-worker1';
export const drain = node('--availability drain');
export const promote = 'docker node promote swarm-worker1 swarm-worker2';
export const stop = 'systemctl stop docker docker.socket';
export const network = 'docker network create -d overlay --attachable net';
export const added: Input = { type: 'host.add', host: 'swarm-new', address: '192.168.99.110' };
export const join =
  'new# docker swarm join --token $(ssh swarm-manager docker swarm join-token -q worker) 192.168.99.101';

export const deploy = 'docker stack deploy -c s.yml app';
export const stack = (service: string, rest = ''): Input => ({
  type: 'file.write',
  host: 'swarm-manager',
  path: '/root/s.yml',
  content: `services:\n  web: { ${service} }\n${rest}\n`,
});
export const build = (image: string, version: number): string =>
  `printf 'FROM nginx\\nENV V=${version}' | docker build -qt ${image} -`;
export const own = 'registry.mycorp.com/site';
export const release = (version: number): string => `${build(own, version)} && docker push ${own}`;
export const slow = `nginx sh -c 'sleep 20; nginx -g "daemon off;"'`;

export const browse = (url: string): Input => ({ type: 'request', id: 'r', url });
export const ufw = 'worker1# ufw --force enable';
