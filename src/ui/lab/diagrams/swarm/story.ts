import type { Join, NodeNews, SwarmDetails } from '../../../../lab/details/swarm.ts';
import { fill } from '../../../words/index.ts';
import type { swarmDiagramWords } from '../../../words/sections/swarm-diagram.ts';
import { listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { FastEvent } from '../../map/model/picture.ts';
import { isUp } from '../../map/model/workloads.ts';
import type { Scene } from '../diagram.ts';
import { isAboutHosts, isFocused } from '../focus.ts';
import { labelsOf } from '../labels.ts';
import { ownCommands } from '../own-command.ts';
import { isMember, membersOf } from './membership.ts';

export type Words = (typeof swarmDiagramWords)['en'];

export interface Story {
  readonly sentence: string;
  /** The host that it's about. */
  readonly host?: HostRow | undefined;
  readonly join?: Join;
  readonly event?: FastEvent | undefined;
}

/** Microseconds for which a join or a change of a node is news. */
const freshFor = 120_000_000;

export const isAdmitted = ({ outcome }: Join): boolean => outcome === 'worker' || outcome === 'manager';

/** What has just happened. Whatever the swarm is in the middle of comes before what is over. */
export function storyOf(scene: Scene<SwarmDetails>, w: Words): Story {
  const { view, hosts, details, subject, since = view.clock.start } = scene;
  if (!details) return { sentence: summaryOf(scene, w) };
  const asked = hosts.find(({ name }) => name === subject);
  const isFresh = ({ at }: { at: number }): boolean => at > since && view.clock.now - at < freshFor;
  const join = details.joins.findLast((each) => (asked ? each.host === asked.name : isFresh(each)));
  const latest = details.news[view.swarm?.clusterId ?? ''];
  const news = latest && isFresh(latest) && (!asked || latest.hostname === asked.name) ? latest : undefined;
  if (join?.outcome === 'pending') return joinStory(join, scene, w);
  const trouble = (asked ? [asked] : hosts)
    .map((row) => troubleOf(row, details, view.swarm?.spec.EncryptionConfig.AutoLockManagers === true, w))
    .find(Boolean);
  const isLatest =
    join && (isAdmitted(join) ? news?.is === 'joined' && news.hostname === join.host : join.at > (news?.at ?? 0));
  const resting = restingManagerOf(scene, w);
  if (resting) return resting;
  if (trouble) return trouble;
  if (ownCommands(scene, 'swarm join-token').some((each) => each.has('--rotate'))) return { sentence: w.says.rotated };
  const backup = asked || isFocused(scene) ? undefined : backupStory(scene, details, w);
  if (backup) return backup;
  if (isLatest) return joinStory(join, scene, w);
  const upgrade = news?.is === 'active' ? upgradeStory(news, scene, w) : undefined;
  if (upgrade) return upgrade;
  return news ? newsStory(news, scene, w) : { sentence: summaryOf(scene, w), host: asked };
}

function summaryOf(scene: Scene<SwarmDetails>, { says }: Words): string {
  const { view, hosts, details, t } = scene;
  const members = membersOf(hosts);
  if (!view.swarm) return says.noSwarm;
  if (view.swarm.leader === undefined) return `${t.noLeader}.`;
  if (view.otherSwarms) return fill(says.separate, { n: view.otherSwarms.length + 1 });
  if (details && view.swarm.spec.EncryptionConfig.AutoLockManagers) return says.autolock;
  if (members.length === 1) return fill(says.alone, { host: code(members[0]!.name) });
  const managers = members.filter(({ node }) => node!.role === 'manager').length;
  const workers = members.length - managers;
  const down = details && members.find(({ node }) => node!.state === 'down');
  if (down) return fill(says.news.down, { host: code(down.name) });
  const resting = details && members.find(({ node }) => node!.availability !== 'active');
  if (resting) return fill(says.news[resting.node!.availability], { host: code(resting.name) });
  const [version, ...others] = new Set(members.map(({ node }) => details?.versions[node!.id]));
  if (version && others.length === 0 && isAboutHosts(scene))
    return fill(says.sameVersion, { version, n: members.length });
  return fill(workers > 0 ? says.members : says.onlyManagers, { managers, workers });
}

/** One of several managers, while its engine is stopped or restarting. */
function restingManagerOf({ hosts, view }: Scene, { says }: Words): Story | undefined {
  const managers = hosts.filter(({ node, apart }) => node?.role === 'manager' && !apart);
  const host = managers.find((row) => row.host.powered && row.host.engine !== 'running');
  if (!host || managers.length < 2 || view.swarm?.leader === undefined) return undefined;
  const n = managers.filter((row) => row.host.powered && row.host.engine === 'running').length;
  return { sentence: fill(says.managerResting, { host: code(host.name), n, all: managers.length }), host };
}

/** A node that takes tasks again with a newer engine than others have. */
function upgradeStory(
  { hostname, nodeId }: NodeNews,
  { hosts, details }: Scene<SwarmDetails>,
  w: Words,
): Story | undefined {
  const version = details!.versions[nodeId] ?? '';
  const isOlder = (other = version): boolean => other.localeCompare(version, 'en', { numeric: true }) < 0;
  const n = membersOf(hosts).filter(({ node }) => isOlder(details!.versions[node!.id])).length;
  const host = hosts.find(({ name }) => name === hostname);
  return n > 0 ? { sentence: fill(w.says.upgradedSome, { host: code(hostname), version, n }), host } : undefined;
}

/** Where a backup is, or who is left after a restore. */
function backupStory({ view, hosts }: Scene, { backups, sessions }: SwarmDetails, { says }: Words): Story | undefined {
  const keepers = hosts.filter(({ name }) => backups[name]?.length);
  const members = membersOf(hosts);
  const managers = members.filter(({ node }) => node!.role === 'manager');
  if (keepers.length === 0 || view.swarm?.leader === undefined) return undefined;
  const worker = members.find((row) => !managers.includes(row) && row.name in sessions);
  if (worker && managers.length === 1 && Object.keys(view.swarm.nodes).length > members.length)
    return {
      sentence: fill(says.lastManager, { manager: code(managers[0]!.name), host: code(worker.name) }),
      host: worker,
    };
  const safe = keepers.find((row) => !managers.includes(row));
  const host = safe ?? keepers[0]!;
  return { sentence: fill(safe ? says.backedUp : says.backedUpOnManager, { host: code(host.name) }), host };
}

/** A host that is locked, or that the managers are wrong about. */
function troubleOf(row: HostRow, { sessions }: SwarmDetails, locks: boolean, { says }: Words): Story | undefined {
  const story = (words: string): Story => ({ sentence: fill(words, { host: code(row.name) }), host: row });
  if (row.host.swarm.state === 'locked') return story(says.locked);
  if (row.status?.glyph === 'unknown') return story(locks ? says.unlocked : says.unknown);
  if (row.status?.glyph !== 'ready' || row.host.swarm.state === 'pending') return undefined;
  if (!isMember(row)) return story(says.leftUnnoticed);
  return row.name in sessions ? undefined : story(says.silent);
}

function newsStory({ is, hostname, nodeId }: NodeNews, scene: Scene<SwarmDetails>, w: Words): Story {
  const host = scene.hosts.find(({ name }) => name === hostname);
  if (is === 'joined') return { sentence: summaryOf(scene, w), host };
  const labels = host?.node ? labelsOf(host.node) : [];
  const running = host?.workloads.filter(({ container }) => isUp(container)) ?? [];
  const standalone = running.some(({ row }) => row) ? [] : running.map(({ owner }) => code(owner));
  const closer: Partial<Record<NodeNews['is'], string | false>> = {
    down: host?.trouble === 'leftSwarm' && w.says.left,
    labeled: labels.length > 0 && w.says.hasLabels,
    drain: standalone.length > 0 && w.says.drainedExcept,
  };
  const values = {
    host: code(hostname),
    version: scene.details?.versions[nodeId] ?? '',
    labels: listOf(labels, 2),
    names: listOf(standalone, 2),
    n: is === 'drain' ? standalone.length : labels.length,
  };
  return { sentence: fill(closer[is] || w.says.news[is], values), host };
}

function joinStory(join: Join, { hosts }: Scene<SwarmDetails>, w: Words): Story {
  const { outcome, at } = join;
  const values = { host: code(join.host), manager: code(join.asked ?? join.address), address: code(join.address) };
  const steps =
    outcome === 'worker' || outcome === 'manager'
      ? [w.join.sends[outcome], w.join.accepts, w.join.isNode[outcome]]
      : outcome === 'refused'
        ? [w.join.sends.refused, w.join.refuses]
        : undefined;
  return {
    sentence: fill(w.says.join[outcome], values),
    host: hosts.find(({ name }) => name === join.host),
    join,
    event: steps && { id: `join ${join.host} ${at}`, at, steps: steps.map((words) => fill(words, values)) },
  };
}
