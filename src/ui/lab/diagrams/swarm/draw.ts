import type { Join, SwarmDetails } from '../../../../lab/details/swarm.ts';
import { fill } from '../../../words/index.ts';
import { swarmDiagramWords } from '../../../words/sections/swarm-diagram.ts';
import { listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { HostPicture, Shape } from '../../map/model/picture.ts';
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

const mostLabels = 2;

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
  const text = fill(view.otherSwarms ? w.firstSwarm : w.swarm, { n: members.length });
  return {
    above: separateSwarms(hosts, t),
    hosts: Object.fromEntries(
      hosts.map((row) => [
        row.name,
        row.name === applicant?.host ? applicantOf(row, applicant, scene, w) : hostOf(row, scene, w),
      ]),
    ),
    below: details ? formerNodes(scene, w) : [],
    frames: members.length > 0 ? [{ hosts: members, text, tone: 'accent' }] : [],
    links: request ? [...heartbeats, request] : heartbeats,
    hasArcs: true,
    sentence,
    question: host && aboutHost(host),
    event,
  };
};

/** What a host is to the swarm. */
type Role = Omit<Extract<Shape, { is: 'emblem' }>, 'is'>;

/** Until something runs, the roles are what there is to see. Then the crown tells the usual ones apart. */
function pictureOf(row: HostRow, role: Role, shelf: readonly Shape[], scene: Scene): HostPicture {
  const workloads = workloadsOn(row, (each) => ({ state: fateOf(scene, each) }));
  if (scene.hosts.every((each) => each.workloads.length === 0))
    return { tiers: [[workloads, { is: 'emblem', ...role }]], shelf };
  const isUsual = role.tone === undefined && row.node?.role === row.node?.desiredRole;
  return isUsual || role.tone === 'quiet'
    ? { tiers: [[workloads, { is: 'text', text: '', label: [role.text, role.label ?? []].flat().join(': ') }]], shelf }
    : { tiers: [[workloads]], shelf: [{ is: 'tag', ...role }, ...shelf] };
}

function applicantOf(row: HostRow, { outcome }: Join, scene: Scene<SwarmDetails>, w: Words): HostPicture {
  const { step } = scene;
  const hasFailed = step !== 1 && (outcome === 'refused' || outcome === 'unanswered' || outcome === 'failed');
  const role: Role = hasFailed
    ? { icon: 'cross', text: w.roles.failed, label: w.failures[outcome], tone: 'bad' }
    : { icon: 'key', text: w.roles.joining, label: step === 2 ? w.duties.certified : w.duties.joining, tone: 'accent' };
  return { ...pictureOf(row, role, [], scene), crown: 'none' };
}

function hostOf(row: HostRow, scene: Scene<SwarmDetails>, w: Words): HostPicture {
  const { details } = scene;
  const facts = details && isMember(row) ? [...heartbeatOf(scene, row, false), ...factsOf(row, scene, details, w)] : [];
  const backups = ((isFocused(scene) ? undefined : details?.backups[row.name]) ?? [])
    .slice(0, 1)
    .map((path): Shape => ({ is: 'tag', icon: 'save', tone: 'accent', text: code(path), label: w.backup }));
  // The swarm may go on listing tasks on a host that has left it, or has been reinstalled.
  const own = isMember(row) ? row : { ...row, workloads: row.workloads.filter(({ container }) => isUp(container)) };
  return pictureOf(own, roleOf(row, scene, w), [...facts, ...backups], scene);
}

function roleOf(row: HostRow, scene: Scene<SwarmDetails>, { roles, duties }: Words): Role {
  const { details } = scene;
  const { node, host, apart } = row;
  if (host.swarm.state === 'locked') return { icon: 'lock', text: roles.locked, label: duties.locked, tone: 'warn' };
  if (!isMember(row)) {
    const isListed = node && details;
    const text = isListed || host.swarm.nodeId === '' ? roles.alone : roles.unlisted;
    return { icon: 'engine', text, label: isListed ? duties.left : duties.alone, tone: 'quiet' };
  }
  const { role, desiredRole, availability, state } = node!;
  const own: Role = {
    icon: role === 'manager' ? 'crown' : 'tools',
    text: role === desiredRole ? roles[role] : roles.becoming[desiredRole],
  };
  if (apart) return { ...own, label: duties.apart, tone: 'warn' };
  if (!details || isSilent(scene, row)) return own;
  if (host.powered && host.engine !== 'running') return { ...own, label: duties.engineDown };
  if (!(row.name in details.sessions) && host.swarm.state !== 'pending')
    return { ...own, label: state === 'down' && row.status ? duties.down : duties.silent };
  return { ...own, label: duties[availability === 'active' ? role : availability] };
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
      ? [
          {
            is: 'tag',
            icon: 'engine',
            text: version,
            label: `Docker ${version}`,
            tone: isMixed && version === newest ? 'accent' : undefined,
          } as const,
        ]
      : []),
    ...labels.slice(0, mostLabels).map((text): Shape => ({ is: 'tag', icon: 'label', text, tone: 'accent' })),
    ...(labels.length > mostLabels ? [{ is: 'text', text: `+${labels.length - mostLabels}` } as const] : []),
    ...(isAutolocked
      ? [{ is: 'tag', icon: 'lock', tone: 'accent', text: w.autolock, label: w.keyElsewhere } as const]
      : []),
  ];
}

/** Nodes that the swarm still lists, but that no host stands for. */
function formerNodes({ view, hosts }: Scene<SwarmDetails>, w: Words): Shape[] {
  const names = Object.values(view.swarm?.nodes ?? {})
    .filter(({ id, hostname }) => hostname !== '' && !hosts.some(({ node }) => node?.id === id))
    .map(({ hostname }) => code(hostname));
  const label = fill(w.former, { n: names.length, names: listOf(names, 3) });
  const tags = names.slice(0, 3).map((text): Shape => ({ is: 'tag', text, isDashed: true }));
  return names.length > 0 ? [{ is: 'row', label, shapes: tags }] : [];
}
