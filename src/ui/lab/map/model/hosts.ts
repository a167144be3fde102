import type { ContainerView, HostView, NodeView, View } from '../../../../lab/index.ts';
import type { GlyphName } from '../../../controls/status.tsx';
import { isCut } from './faults.ts';
import { sharedPrefixes } from './names.ts';
import { stateWord, taskRows, type TaskRow, type TaskWords } from './tasks.ts';
import { workloadsOf, type Workload } from './workloads.ts';

/*
 * The hosts as the site shows them: on the map and in its table, in announcements, in embedded labs. Nodes have the
 * state that the swarm's leader reports. Without a leader, nobody reports any.
 */

interface Mark {
  glyph: GlyphName;
  word: string;
}

export interface HostRow {
  name: string;
  /** The start of the name that other hosts have too. */
  prefix: string;
  address: string;
  host: HostView;
  node: NodeView | undefined;
  /** The lab's view with the swarm that the host belongs to. */
  view: View;
  /** The host has left the main swarm for one of its own, or never joined the main one. */
  apart: boolean;
  /** `Ready`, `Down`, `Unknown`, `Locked`; undefined outside a swarm, and in one without a leader. */
  status: Mark | undefined;
  availability: { glyph: GlyphName | undefined; word: string } | undefined;
  manager: Mark | undefined;
  /** The reason why the host does not take part, by the name of its message. */
  trouble: 'poweredOff' | 'diskLost' | 'engineStopped' | 'unplugged' | 'leftSwarm' | undefined;
  /** The learner has to find out what is wrong with it, if anything. Only its menu tells. */
  isUnexplained?: true;
  /** Each slot's present task, followed by its past ones. */
  tasks: TaskRow[];
  /** The running containers that don't belong to a task, such as those from `docker run`. */
  containers: ContainerView[];
  workloads: readonly Workload[];
}

const nodeGlyphs: Readonly<Record<NodeView['state'], GlyphName>> = {
  ready: 'ready',
  down: 'down',
  unknown: 'unknown',
  disconnected: 'unknown',
};

/** The lab's view once for each swarm, the main one first. */
export const viewsBySwarm = (view: View): View[] => [
  view,
  ...(view.otherSwarms ?? []).map((swarm) => ({ ...view, swarm })),
];

function managerMark(view: View, node: NodeView): Mark | undefined {
  if (view.swarm?.leader === node.id) return { glyph: 'leader', word: 'Leader' };
  if (!node.reachability) return undefined;
  return {
    glyph: node.reachability === 'reachable' ? 'reachable' : 'unreachable',
    word: stateWord(node.reachability),
  };
}

function troubleOf(view: View, host: HostView, node: NodeView | undefined): HostRow['trouble'] {
  if (!host.powered) return view.drill?.lostDisks?.includes(host.name) ? 'diskLost' : 'poweredOff';
  if (host.engine === 'stopped') return 'engineStopped';
  if (isCut(view, host.name)) return 'unplugged';
  return node && host.swarm.state === 'inactive' ? 'leftSwarm' : undefined;
}

/** The hosts in the order of the topology. */
export function hostRows(view: View, words: TaskWords): HostRow[] {
  const swarms = viewsBySwarm(view).map((each) => ({ each, tasks: taskRows(each, words) }));
  const prefixes = sharedPrefixes(Object.keys(view.hosts));
  const containers = Object.values(view.containers);
  return Object.values(view.hosts).map((host) => {
    const { nodeId, state } = host.swarm;
    const { each: own, tasks } = swarms.find(({ each }) => each.swarm?.nodes[nodeId]) ?? swarms[0]!;
    const nodes = own.swarm?.nodes ?? {};
    const node = nodes[nodeId] ?? Object.values(nodes).findLast((each) => each.hostname === host.name);
    const availability = node?.availability;
    // A host that has left and rejoined the swarm has several nodes of its name.
    const assigned = tasks.filter(({ task }) => nodes[task?.nodeId ?? '']?.hostname === host.name);
    const here = containers.filter((each) => each.host === host.name);
    return {
      name: host.name,
      prefix: prefixes.get(host.name) ?? '',
      address: host.address,
      host,
      node,
      view: own,
      apart: own !== view,
      status:
        state === 'locked'
          ? { glyph: 'locked', word: 'Locked' }
          : node && own.swarm!.leader !== undefined
            ? { glyph: nodeGlyphs[node.state], word: stateWord(node.state) }
            : undefined,
      availability: availability && {
        glyph: availability === 'active' ? undefined : availability,
        word: stateWord(availability),
      },
      manager: node && managerMark(own, node),
      trouble: troubleOf(view, host, node),
      tasks: assigned,
      containers: here.filter((each) => !each.taskId && each.state === 'running'),
      workloads: workloadsOf(assigned, here, own),
    };
  });
}

/** Whether a host could be mistaken for a node. The only host of a lab without a swarm can't. */
export const isOutsider = ({ node, status, view }: HostRow): boolean =>
  !node && !status && (view.swarm !== undefined || Object.keys(view.hosts).length > 1);

interface ManagerCount {
  reachable: number;
  all: number;
}

function countManagers(nodes: Readonly<Record<string, NodeView>>): ManagerCount {
  const managers = Object.values(nodes).filter(({ role }) => role === 'manager');
  return {
    reachable: managers.filter(({ reachability }) => reachability === 'reachable').length,
    all: managers.length,
  };
}

/** The managers of a swarm that has no leader; undefined where there is one, or no swarm. */
export const withoutLeader = ({ swarm }: View): ManagerCount | undefined =>
  swarm && swarm.leader === undefined ? countManagers(swarm.nodes) : undefined;

/** The managers of a swarm that has lost so many of them that it can't lose another; otherwise undefined. */
export function atQuorumLimit({ swarm }: View): ManagerCount | undefined {
  if (swarm?.leader === undefined) return undefined;
  const count = countManagers(swarm.nodes);
  return count.reachable < count.all && count.reachable === Math.floor(count.all / 2) + 1 ? count : undefined;
}

/** The most hosts that get a panel each. More are shown as tiles, whatever the diagram. */
export const mostPanels = 8;
