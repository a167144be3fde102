import type { Join, NodeNews, SwarmDetails } from '../../../../lab/details/swarm.ts';
import { fill } from '../../../words/index.ts';
import type { swarmDiagramWords } from '../../../words/sections/swarm-diagram.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { FastEvent } from '../../map/model/picture.ts';
import type { Scene } from '../diagram.ts';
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
  const trouble = (asked ? [asked] : hosts).map((row) => troubleOf(row, details, w)).find(Boolean);
  const isLatest =
    join && (isAdmitted(join) ? news?.is === 'joined' && news.hostname === join.host : join.at > (news?.at ?? 0));
  const resting = restingManagerOf(scene, w);
  if (resting) return resting;
  if (trouble) return trouble;
  if (isLatest) return joinStory(join, scene, w);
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

/** A host that is locked, or that the managers are wrong about. */
function troubleOf(row: HostRow, { sessions }: SwarmDetails, { says }: Words): Story | undefined {
  const story = (words: string): Story => ({ sentence: fill(words, { host: code(row.name) }), host: row });
  if (row.host.swarm.state === 'locked') return story(says.locked);
  if (row.status?.glyph === 'unknown') return story(says.unknown);
  if (row.status?.glyph !== 'ready' || row.host.swarm.state === 'pending') return undefined;
  if (!isMember(row)) return story(says.leftUnnoticed);
  return row.name in sessions ? undefined : story(says.silent);
}

function newsStory({ is, hostname, nodeId }: NodeNews, scene: Scene<SwarmDetails>, w: Words): Story {
  const host = scene.hosts.find(({ name }) => name === hostname);
  if (is === 'joined') return { sentence: summaryOf(scene, w), host };
  const text = is === 'down' && host?.trouble === 'leftSwarm' ? w.says.left : w.says.news[is];
  return { sentence: fill(text, { host: code(hostname), version: scene.details?.versions[nodeId] ?? '' }), host };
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
