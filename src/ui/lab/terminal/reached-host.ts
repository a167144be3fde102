import type { View } from '../../../lab/index.ts';

/** The host that the keys typed into a host's terminal reach: the host itself, or the one it is logged in to with `ssh`. */
export function reachedHost({ hosts, terminals }: View, host: string): string {
  const { running = '' } = Object.values(terminals).find((each) => each.host === host) ?? {};
  const [program, ...words] = running.split(' ');
  if (program !== 'ssh') return host;
  const names = words.map((word) => word.slice(word.lastIndexOf('@') + 1));
  return (
    Object.values(hosts).find(({ name, address }) => names.includes(name) || names.includes(address))?.name ?? host
  );
}
