export { helpText } from '../../programs/languages/help.ts';

/** The first line of a program's version output, where it is not `NAME version X`. `#` stands for the version. */
const versionLines: Readonly<Record<string, string>> = {
  alertmanager: 'alertmanager, version #',
  caddy: 'v#',
  consul: 'Consul v#',
  etcd: 'etcd Version: #',
  haproxy: 'HAProxy version # - https://haproxy.org/',
  memcached: 'memcached #',
  mongod: 'db version v#',
  'nats-server': 'nats-server: v#',
  vault: 'Vault v#',
};

export function versionText(program: string, version: string): string {
  const line = Object.hasOwn(versionLines, program) ? versionLines[program] : undefined;
  return `${(line ?? `${program} version #`).replace('#', version || 'latest')}\n`;
}
