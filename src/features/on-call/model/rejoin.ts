import type { Line } from './cause.ts';

/** Joins a host to the swarm as a worker. The token differs between labs, so the host asks the manager for it. */
export const rejoin = (host: string): Line => ({
  host,
  line: 'docker swarm join --token $(ssh {manager} docker swarm join-token -q worker) 192.168.99.101:2377',
});
