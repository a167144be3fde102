import { leadingDocker } from '../shell/invocations.ts';
import type { BlockHost, ClusterView } from './cluster-view.ts';
import {
  commandsOf,
  createsSwarm,
  filesOf,
  isList,
  joinsSwarm,
  leavesAsWorker,
  leavesSwarm,
  loginTarget,
  needsManager,
  showsFailure,
  type Page,
} from './commands.ts';
import { listedNodes, managersOn } from './host-names.ts';
import type { BlockCommand } from './page.ts';

/* Many pages take a swarm for granted, or leave a part of setting it up to their prose. */

export interface MissingSwarm {
  readonly manager: BlockHost;
  /** Whether the manager has to create the swarm first. */
  readonly isNew: boolean;
  readonly joins: readonly { readonly host: string; readonly role: 'manager' | 'worker' }[];
}

/** What has become of the swarm so far. */
export interface SwarmPast {
  readonly hadSwarm: boolean;
  /** The hosts that have been told to leave it. */
  readonly left: ReadonlySet<string>;
}

/** The hosts that a command takes out of the swarm. In a loop over `ssh`, that could be any. */
export function leavingHosts(text: string, on: string, { hosts }: ClusterView): string[] {
  if (!leavesSwarm(text)) return [];
  if (!/\bssh\b/.test(text)) return [on];
  const target = Object.values(hosts).find(({ name, address }) => [name, address].includes(loginTarget(text) ?? ''));
  return target ? [target.name] : Object.keys(hosts);
}

/** The words that could be nodes which a command, or its sample, expects to exist. */
function nodesFor(command: BlockCommand): string[] {
  const { text } = command;
  const { name = '', words: args = [] } = leadingDocker(text) ?? {};
  const namesNodes = /^node (?!rm)/.test(name) || args.some((arg) => arg.includes('node.hostname'));
  const words = namesNodes ? text.split(/[^\w.-]+/) : [];
  return [...words, ...listedNodes(command).map((node) => node.name)];
}

/** Whether a command, or a file that it names, has a constraint that only workers meet. */
function placesOnWorkers({ text }: BlockCommand, page: Page): boolean {
  const files = filesOf(page).filter(({ path }) => text.includes(path));
  return [text, ...files.map(({ content }) => content)].some((each) =>
    /node\.role *(?:== *worker|!= *manager)/.test(each),
  );
}

/**
 * The hosts that join a swarm which the page takes for granted. If it adds a node later, one is kept for that.
 * @param rest the page's commands, from the first that needs the swarm
 */
function founders(others: readonly BlockHost[], rest: readonly BlockCommand[]): readonly BlockHost[] {
  const firstJoin = rest.findIndex(({ text }) => joinsSwarm(text));
  const before = rest.slice(0, firstJoin);
  if (firstJoin < 0 || before.some(({ text }) => leavesSwarm(text))) return others;
  const wanted = before.flatMap(nodesFor);
  const usesSwarm = before.some(({ text }) => needsManager(text) && !isList(text) && !text.includes('join-token'));
  const spare = others.findLast(({ name }) => !wanted.includes(name));
  return others.filter((host) => (usesSwarm ? host !== spare : wanted.includes(host.name)));
}

/** What it takes to give a command the swarm that it expects; undefined if it needs nothing. */
export function missingSwarm(
  command: BlockCommand,
  page: Page,
  view: ClusterView,
  { hadSwarm, left }: SwarmPast,
): MissingSwarm | undefined {
  const { text } = command;
  const leaves = leavesAsWorker(text) && (!hadSwarm || view.swarm !== undefined);
  if (!(needsManager(text) || joinsSwarm(text) || leaves) || showsFailure(command)) return undefined;
  const all = commandsOf(page);
  const [earlier, rest] = [all.slice(0, all.indexOf(command)), all.slice(all.indexOf(command))];
  const hosts = Object.values(view.hosts);
  // A host whose engine is stopped looks as if it were outside the swarm.
  if (hosts.some(({ engine }) => engine !== 'running')) return undefined;
  const isManager = managersOn(page);
  const joinsOf = (joining: readonly BlockHost[]): MissingSwarm['joins'] =>
    joining.map(({ name }) => ({ host: name, role: isManager(name) ? 'manager' : 'worker' }));

  const manager = hosts.find(({ swarm }) => swarm.manager);
  if (manager) {
    // A page often shows one join, and then goes on with all of its nodes.
    const wanted = nodesFor(rest.some((each) => joinsSwarm(each.text)) ? { ...command, sample: [] } : command);
    const outside = hosts.filter(({ swarm }) => swarm.state === 'inactive');
    // A page about a single node has no reason to ask for a join token.
    const needsWorkers =
      placesOnWorkers(command, page) || (leaves && earlier.some((each) => each.text.includes('join-token')));
    const wantsAll = needsWorkers && outside.length === hosts.length - 1 && !rest.some((each) => joinsSwarm(each.text));
    const joins = joinsOf(outside.filter(({ name }) => !left.has(name) && (wantsAll || wanted.includes(name))));
    return joins.length > 0 ? { manager, isNew: false, joins } : undefined;
  }
  // A list shows that there is no swarm yet, or none any more.
  const next = rest.find((each) => createsSwarm(each.text) || (needsManager(each.text) && !isList(each.text)));
  if (isList(text) && (hadSwarm || createsSwarm(next?.text ?? ''))) return undefined;
  const [first, ...others] = hosts as [BlockHost, ...BlockHost[]];
  return { manager: first, isNew: true, joins: joinsOf(founders(others, rest)) };
}
