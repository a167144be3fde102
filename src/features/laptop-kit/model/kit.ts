/* How the kit is laid out and used. Commands for the laptop must mean the same in PowerShell, zsh and bash. */

/** The kit's folder in its zip file, and the folder of the site that has the same `lessons` as single files. */
export const kitFolder = 'swarmbox-kit';

export const kitArchive = `${kitFolder}.zip`;

/** The folder of the kit with the lessons' scripts and files. Every host has it at its root. */
export const lessonsFolder = 'lessons';

export const helpersFile = 'helpers.sh';

/** The kit's page. It's below another one, because each page at the top takes a name away from authors' lessons. */
export const kitPage = 'real/laptop';

/** The page that says how to take a lesson or a challenge on the kit. */
export const guidePage = (lesson: string): string => `${kitPage}/${lesson}`;

const defaultHosts = ['swarm-manager', 'swarm-worker1', 'swarm-worker2'];

const extraHosts = ['swarm-manager2', 'swarm-manager3', 'swarm-worker3', 'builder', 'office'];

/** It names the hosts, because otherwise it would erase the hub too, and every image would be downloaded again. */
export const resetCommand = ['docker compose down -v', ...defaultHosts, ...extraHosts].join(' ');

export function startCommand(hosts: readonly string[]): string {
  const isDefault = hosts.every((host) => defaultHosts.includes(host));
  return ['docker compose up -d --wait', ...(isDefault ? [] : hosts)].join(' ');
}

export const shellCommand = (host: string): string => `docker compose exec ${host} bash`;

/** @param script its path in the lessons' folder */
export const scriptCommand = (host: string, script: string): string =>
  `${shellCommand(host)} /${lessonsFolder}/${script}`;

export const powerCommand = (host: string, on: boolean): string => `docker compose ${on ? 'start' : 'kill'} ${host}`;

/** Makes a host drop all packets from and to an address, or lets them through again. It runs on that host. */
export function linkCommand(address: string, cut: boolean): string {
  const verb = cut ? '-I' : '-D';
  return `iptables ${verb} INPUT -s ${address} -j DROP && iptables ${verb} OUTPUT -d ${address} -j DROP`;
}
