import type { HostRow } from '../../map/model/hosts.ts';

/** A host that has left still has a node of its name, until someone removes that. */
export const isMember = ({ node, host }: HostRow): boolean => node !== undefined && node.id === host.swarm.nodeId;

/** The hosts of the main swarm. */
export const membersOf = (hosts: readonly HostRow[]): HostRow[] => hosts.filter((row) => isMember(row) && !row.apart);
