import type { Program } from '../host/index.ts';

/** Alternatives to programs that tutorials use. */
const instead: Readonly<Record<string, string>> = {
  'docker-compose': 'Use docker stack deploy.',
  'docker-machine': 'It is retired; the hosts of the lab are ready to use.',
  crontab: "Use a loop with sleep, or BusyBox's crond in a container.",
  dd: 'Use head -c or truncate -s.',
  'dpkg-query': 'Use dpkg -l.',
  findmnt: 'Use mount.',
  lsblk: 'Use df.',
  lscpu: 'Use nproc.',
  man: 'PROGRAM --help lists the options that work here.',
  nft: 'Use iptables.',
  nstat: 'Use netstat -su for the UDP counters.',
  socat: 'Use nc, or curl --unix-socket.',
  pstree: 'Use ps axf.',
  tracepath: 'Use traceroute for the path, and ping -M do -s SIZE for its MTU.',
  htop: 'Use top.',
};

/** Says in one line that a program is not emulated. */
export const main: Program = function* (self) {
  const name = self.argv[0]?.split('/').pop() ?? '';
  const hint = instead[name];
  yield* self.printError(`${name} is not emulated by Swarmbox.${hint === undefined ? '' : ` ${hint}`}\n`);
  return 1;
};
