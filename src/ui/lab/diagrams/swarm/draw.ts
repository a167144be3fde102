import type { Join, SwarmDetails } from '../../../../lab/details/swarm.ts';
import { fill } from '../../../words/index.ts';
import { swarmDiagramWords } from '../../../words/sections/swarm-diagram.ts';
import { listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { HostPicture, Shape, Tone } from '../../map/model/picture.ts';
import { separateSwarms, workloadsOn } from '../../map/model/plain-picture.ts';
import { isUp } from '../../map/model/workloads.ts';
import { aboutHost } from '../../why/subjects.ts';
import type { Diagram, Scene } from '../diagram.ts';
import { isAboutHosts, isFocused } from '../focus.ts';
import { labelsOf } from '../labels.ts';
import { fateOf, heartbeatOf, isSilent } from '../silence.ts';
import { heartbeatsOf, joinLink } from './links.ts';
import { isMember, membersOf } from './membership.ts';
import { isAdmitted, storyOf, type Words } from './story.ts';

/** Who belongs to the swarm, how a host joins it, the nodes' roles, and their heartbeats. */
export const draw: Diagram<SwarmDetails> = (scene) => {
  const { view, hosts, details, step, locale, t } = scene;
  const w = swarmDiagramWords[locale];
  const { sentence, host, join, event } = storyOf(scene, w);
  // A host is only a node at the last step of its join.
  const applicant = join && (!isAdmitted(join) || (step !== undefined && step < 3)) ? join : undefined;
  const settled = hosts.filter(({ name }) => name !== applicant?.host);
  const members = membersOf(settled).map(({ name }) => name);
  const request = applicant && joinLink(applicant, step, w);
  const heartbeats = details ? heartbeatsOf(settled, details, w) : [];
  const label = fill(view.otherSwarms ? w.firstSwarm : w.swarm, { n: members.length });
  return {
    above: separateSwarms(hosts, t),
    hosts: Object.fromEntries(
      hosts.map((row) => [
        row.name,
        row.name === applicant?.host ? applicantOf(row, applicant, scene, w) : hostOf(row, scene, w),
      ]),
    ),
    tiers: [{}, {}],
    below: details ? formerNodes(scene, w) : [],
    enclosure: members.length > 0 ? { hosts: members, label } : undefined,
    links: request ? [...heartbeats, request] : heartbeats,
    hasArcs: true,
    sentence,
    question: host && aboutHost(host),
    event,
  };
};

const text = (words: string, tone?: Tone): Shape => ({ is: 'text', text: words, tone });
const title = (words: string, tone?: Tone): Shape => ({ is: 'text', text: words, tone, isBold: true });

function applicantOf(row: HostRow, { outcome }: Join, scene: Scene<SwarmDetails>, w: Words): HostPicture {
  const { step } = scene;
  const hasFailed = step !== 1 && (outcome === 'refused' || outcome === 'unanswered' || outcome === 'failed');
  const role = hasFailed
    ? [title(w.roles.failed, 'bad'), text(w.failures[outcome], 'quiet')]
    : [title(w.roles.joining, 'accent'), text(step === 2 ? w.duties.certified : w.duties.joining, 'quiet')];
  return { tiers: [[workloadsOn(row)], role], crown: 'none', isTerse: true };
}

function hostOf(row: HostRow, scene: Scene<SwarmDetails>, w: Words): HostPicture {
  const { details } = scene;
  const facts = details && isMember(row) ? factsOf(row, scene, details, w) : [];
  const backups = ((isFocused(scene) ? undefined : details?.backups[row.name]) ?? [])
    .slice(0, 1)
    .map((path): Shape => ({ is: 'tag', icon: 'save', tone: 'accent', text: w.backup, note: path }));
  // The swarm may go on listing tasks on a host that has left it, or has been reinstalled.
  const own = isMember(row) ? row : { ...row, workloads: row.workloads.filter(({ container }) => isUp(container)) };
  return {
    tiers: [
      [workloadsOn(own, (each) => ({ state: fateOf(scene, each) }))],
      [...roleOf(row, scene, w), ...facts, ...backups],
    ],
  };
}

/** What a host is, and what that means. */
function roleOf(row: HostRow, scene: Scene<SwarmDetails>, { roles, duties }: Words): Shape[] {
  const { details } = scene;
  const { node, host, apart } = row;
  if (host.swarm.state === 'locked') return [title(roles.locked, 'warn'), text(duties.locked, 'quiet')];
  if (!isMember(row)) {
    if (node && details) return [title(roles.alone), text(duties.left, 'quiet')];
    if (host.swarm.nodeId !== '') return [title(roles.unlisted)];
    return [title(roles.alone), text(duties.alone, 'quiet')];
  }
  const { role, desiredRole, availability, state } = node!;
  const name = title(role === desiredRole ? roles[role] : roles.becoming[desiredRole]);
  if (apart) return [name, text(duties.apart, 'warn')];
  if (!details) return [name];
  if (host.powered && host.engine !== 'running' && !isSilent(scene, row))
    return [name, text(duties.engineDown, 'warn')];
  if (isSilent(scene, row)) return [name, ...heartbeatOf(scene, row, false)];
  if (!(row.name in details.sessions) && host.swarm.state !== 'pending')
    return [name, text(state === 'down' && row.status ? duties.down : duties.silent, 'warn')];
  return [
    name,
    availability === 'active'
      ? { ...text(duties[role], 'quiet'), isOptional: true }
      : text(duties[availability], 'warn'),
  ];
}

/** A node's labels, and its engine's version if the nodes differ in that or a host is in focus. */
function factsOf({ node }: HostRow, scene: Scene, details: SwarmDetails, w: Words): Shape[] {
  const { hosts } = scene;
  const versions = hosts.filter(isMember).flatMap((row) => details.versions[row.node!.id] ?? []);
  const newest = versions.toSorted((a, b) => b.localeCompare(a, 'en', { numeric: true }))[0];
  const version = details.versions[node!.id];
  const isMixed = new Set(versions).size > 1;
  const labels = labelsOf(node!);
  const isAutolocked = node!.role === 'manager' && scene.view.swarm?.spec.EncryptionConfig.AutoLockManagers;
  return [
    ...(version !== undefined && (isMixed || isAboutHosts(scene))
      ? [{ is: 'tag', text: `Docker ${version}`, tone: isMixed && version === newest ? 'good' : undefined } as const]
      : []),
    ...(labels.length > 0 ? [text(fill(w.labels, { n: labels.length, labels: listOf(labels, 1) }), 'accent')] : []),
    ...(isAutolocked
      ? [{ is: 'tag', icon: 'key', tone: 'accent', text: w.autolock, note: w.keyElsewhere } as const]
      : []),
  ];
}

/** Nodes that the swarm still lists, but that no host stands for. */
function formerNodes({ view, hosts }: Scene<SwarmDetails>, w: Words): Shape[] {
  const names = Object.values(view.swarm?.nodes ?? {})
    .filter(({ id, hostname }) => hostname !== '' && !hosts.some(({ node }) => node?.id === id))
    .map(({ hostname }) => code(hostname));
  return names.length > 0 ? [text(fill(w.former, { n: names.length, names: listOf(names, 3) }), 'quiet')] : [];
}
