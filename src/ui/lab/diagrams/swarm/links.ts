import type { Join, SwarmDetails } from '../../../../lab/details/swarm.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { Link } from '../../map/model/picture.ts';
import { isMember } from './membership.ts';
import type { Words } from './story.ts';

/** The token on its way, or the answer to it. */
export function joinLink(join: Join, step: number | undefined, { links }: Words): Link | undefined {
  const { host, asked, outcome } = join;
  if (asked === undefined || asked === host) return undefined;
  const request = { from: host, to: asked, tone: 'accent', isDashed: true, isArrow: true } as const;
  switch (outcome) {
    case 'pending':
      return { ...request, label: links.token };
    case 'worker':
    case 'manager':
      if (step === 1) return { ...request, step, label: links[outcome] };
      return step === 2 ? { ...request, from: asked, to: host, step, label: links.certificate } : undefined;
    case 'refused':
      return step === 1
        ? { ...request, step, label: links.token }
        : { ...request, tone: 'bad', stops: 'at end', label: links.refused };
    case 'unanswered':
      return { ...request, tone: 'bad', stops: 'midway', label: links.unanswered };
    case 'failed':
      return undefined;
  }
}

/** From each node to the manager that it has its session with. A manager passes its own on to the leader. */
export function heartbeatsOf(hosts: readonly HostRow[], { sessions }: SwarmDetails, w: Words): Link[] {
  const links = hosts.filter(isMember).flatMap(({ name: from, view, host }): Link[] => {
    const leader = hosts.find(({ node }) => node && node.id === view.swarm?.leader)?.name;
    const session = sessions[from];
    const to = session && session.manager !== from ? session.manager : leader;
    if (to === undefined || to === from) return [];
    if (session) return [{ from, to, isArrow: true, pulse: session.at }];
    return host.swarm.state === 'pending' ? [] : [{ from, to, tone: 'warn', isDashed: true, stops: 'midway' }];
  });
  const labeled = links.findLast(({ stops }) => !stops);
  return links.map((link) => (link === labeled ? { ...link, label: w.links.heartbeat } : link));
}
