import { leadingDocker, programOf, runsDocker } from '../shell/invocations.ts';
import type { Block, BlockCommand } from './page.ts';
import type { BlockHost, ClusterView } from './cluster-view.ts';
import {
  commandsOf,
  joinsSwarm,
  leavesAsWorker,
  leavesSwarm,
  loginTarget,
  needsManager,
  showsFailure,
  type Page,
} from './commands.ts';
import { isContainerPrompt, isManagerName, isWorkerName, nameInPrompt, withDomain } from './host-names.ts';
import { groupInProse, hasSeveralHosts, hostInProse, hostsListedIn, namesRole, namesTaskHost } from './prose.ts';
import { containersLike, foreignIds } from './sample-objects.ts';

/** Where the keys of a terminal arrive. */
export interface Place {
  /** The host whose tab has the terminal. */
  readonly tab: string;
  readonly host: string;
  readonly isInContainer: boolean;
  /** The ID of the command that led there, such as `ssh`. Undefined in the terminal's own shell. */
  readonly enteredBy: number | undefined;
}

/** Where a command runs. */
export interface Target {
  readonly host: string;
  /** Whether it's for the shell that an earlier command has opened in a container. */
  readonly isInContainer: boolean;
  /** The host on which the page has left the reader, if the command wouldn't work there. */
  readonly movedFrom?: string;
}

export interface Situation {
  readonly page: Page;
  readonly view: ClusterView;
  /** The places of the terminals, beginning with the one that was entered last. */
  readonly places: readonly Place[];
}

const isInSwarm = ({ swarm }: BlockHost): boolean => swarm.state !== 'inactive';

/** The host that the reader, the author's option or the prompt has named. A prompt may give only a role: `manager$`. */
function namedHost(command: BlockCommand, block: Block, names: readonly string[], chosen?: string): string | undefined {
  const inPrompt = withDomain(nameInPrompt(command.prompt), names);
  const exact = [chosen, block.options.host, inPrompt].find((name) => name !== undefined && names.includes(name));
  return exact ?? (inPrompt !== undefined && isManagerName(inPrompt) ? names.find(isManagerName) : undefined);
}

/**
 * Machines made from one image have the same name, so the prompt of a successful join may be the manager's. And a machine
 * outside the swarm, such as the author's laptop, may have been connected to a manager.
 */
function isMisleadingPrompt(command: BlockCommand, host: BlockHost, { swarm }: ClusterView): boolean {
  if (host.swarm.manager) return /joined a swarm/.test(command.sample.join());
  const isOutsider =
    swarm !== undefined &&
    host.engine === 'running' &&
    !isInSwarm(host) &&
    !isWorkerName(host.name) &&
    !isManagerName(host.name) &&
    !/\d$/.test(host.name);
  return isOutsider && needsManager(command.text) && !showsFailure(command);
}

/** The host with the container that a command names or looks up with `docker ps`, if that's not the one at hand. */
function hostOfContainer(text: string, { page, view }: Situation, current: string): string | undefined {
  const [, name] = runsDocker(text, 'ps') ? (/(?:(?<!-)name=|grep +)["']?([\w.-]+)/.exec(text) ?? []) : [];
  const containers =
    name === undefined
      ? foreignIds(text, view).flatMap((id) => containersLike(id, page, view))
      : Object.values(view.containers).filter((each) => each.state === 'running' && each.name.includes(name));
  const wanted = hostListing(foreignIds(text, view), page, Object.keys(view.hosts)) ?? current;
  const { host } = containers.find((each) => each.host === wanted) ?? containers[0] ?? {};
  return host === current ? undefined : host;
}

/** The host on which the page has shown one of some IDs, if it says so. */
function hostListing(ids: readonly string[], page: Page, names: readonly string[]): string | undefined {
  const shows = ({ sample }: BlockCommand): boolean => ids.some((id) => sample.join().includes(id));
  const block = page.find((each) => each?.commands.some(shows));
  return block && (namedHost(block.commands.find(shows)!, block, names) ?? hostInProse(block.lead, names));
}

/** A command that changes the host on which it runs, so that any host named beside it is meant. */
const changesHost = (text: string): boolean =>
  /^(?:sudo +)?(?:systemctl (?!status)|service docker|reboot|shutdown|poweroff|ufw |firewall-cmd )/.test(text) ||
  leadingDocker(text, 'swarm join', 'swarm leave') !== undefined;

/** The hosts that the prose asks to change: those that it names, or a group such as all workers. */
function hostsToChange({ text, comment }: BlockCommand, { lead }: Block, view: ClusterView): string[] {
  if (!changesHost(text)) return [];
  const [words, hosts] = [comment || lead, Object.values(view.hosts)];
  const listed = hostsListedIn(words, Object.keys(view.hosts));
  const group = listed.length === 0 ? groupInProse(words) : undefined;
  const isWorker = (host: BlockHost): boolean => host !== hosts[0] && !host.swarm.manager && !isManagerName(host.name);
  const isMeant = (host: BlockHost): boolean =>
    listed.includes(host.name) ||
    (group === 'workers' && isWorker(host)) ||
    (group === 'all' && !text.includes('swarm'));
  const isPossible = (host: BlockHost): boolean =>
    joinsSwarm(text) ? host !== hosts[0] && !isInSwarm(host) : !text.includes('leave') || isInSwarm(host);
  return hosts.filter((host) => isMeant(host) && isPossible(host)).map(({ name }) => name);
}

/** The hosts that can carry out a command, if the one at hand can't. */
function betterHosts(command: BlockCommand, { lead }: Block, situation: Situation, current: string): string[] {
  const { page, view } = situation;
  const { text, comment } = command;
  const hosts = Object.values(view.hosts).filter(({ powered }) => powered);
  const here = view.hosts[current]!;
  const names = (fitting: readonly BlockHost[]): string[] => fitting.map(({ name }) => name);
  if (loginTarget(text) !== undefined || showsFailure(command)) return [];
  if (leadingDocker(text, 'swarm join') && (isInSwarm(here) || (!view.swarm && here === hosts[0]))) {
    const asManager = /as a manager/.test(command.sample.join()) || /--token[= ]+\W?\w*manager/i.test(text);
    const outside = hosts.filter((host) => host !== here && !isInSwarm(host));
    const fitting = outside.filter(({ name }) => isManagerName(name) === asManager);
    return names(fitting.length > 0 ? fitting : outside).slice(0, hasSeveralHosts(comment || lead) ? undefined : 1);
  }
  if (leavesAsWorker(text) && here.swarm.manager) {
    const workers = names(hosts.filter((host) => isInSwarm(host) && !host.swarm.manager));
    const all = commandsOf(page);
    const removed = all
      .slice(all.indexOf(command))
      .flatMap((each) => leadingDocker(each.text, 'node rm')?.operands ?? []);
    return [removed.find((name) => workers.includes(name)) ?? workers.slice(-1)].flat();
  }
  if (needsManager(text))
    return here.swarm.manager ? [] : names(hosts.filter(({ swarm }) => swarm.manager)).slice(0, 1);
  return [hostOfContainer(text, situation, current) ?? []].flat();
}

/**
 * Where a command runs. That's one place, unless it changes a host and the page asks for it on several.
 * @param chosen the host that the reader has chosen for the block
 */
export function targetsOf(command: BlockCommand, block: Block, situation: Situation, chosen?: string): Target[] {
  const { view, places } = situation;
  const names = Object.keys(view.hosts);
  const on = (host: string): Target => ({ host, isInContainer: false });
  const entered = places.find(({ enteredBy }) => enteredBy !== undefined);
  const named = namedHost(command, block, names, chosen);
  if (entered?.isInContainer && (isContainerPrompt(command.prompt) || named === undefined))
    if (!/^(?:docker|ssh|eval|vagrant|multipass)\b/.test(programOf(command.text)))
      return [{ host: entered.host, isInContainer: true }];
  const isExplicit = (chosen ?? block.options.host) !== undefined;
  if (named !== undefined && (isExplicit || !isMisleadingPrompt(command, view.hosts[named]!, view))) return [on(named)];
  // The host that `exit` leaves is the one at hand, whatever the prose says comes next.
  const inProse =
    /^(?:exit|logout)\b/.test(command.text) || loginTarget(command.text) !== undefined
      ? undefined
      : (hostInProse(command.comment, names) ?? hostInProse(block.lead, names));
  const current = inProse ?? entered?.host ?? names[0]!;
  const changed = showsFailure(command) ? [] : hostsToChange(command, block, view);
  if (changed.length > 0) return changed.map(on);
  const better = betterHosts(command, block, situation, current);
  // A page that says nothing about hosts can only mean another one for joining or leaving.
  const isImplied = !inProse && !entered && (joinsSwarm(command.text) || leavesSwarm(command.text));
  const stated = named ?? (better.length > 0 && !isImplied ? current : undefined);
  const words = named || inProse ? '' : command.comment || block.lead;
  const isAskedFor = (host: string): boolean =>
    namesRole(words, view.hosts[host]!.swarm.manager ? 'manager' : 'worker') ||
    (!needsManager(command.text) && namesTaskHost(words));
  return (better.length > 0 ? better : [current]).map((host) =>
    stated === undefined || stated === host || isAskedFor(host) ? on(host) : { ...on(host), movedFrom: stated },
  );
}

/** Where a file is saved: on the host that is named, or else where the next command would run. */
export function hostForFile(block: Block, { view, places }: Situation, chosen?: string): string {
  const names = Object.keys(view.hosts);
  const named = [chosen, block.options.host].find((name) => name !== undefined && names.includes(name));
  const current = places.find(({ enteredBy }) => enteredBy !== undefined)?.host ?? names[0]!;
  const isForManager = /^services:/m.test(block.file?.content ?? '') && !view.hosts[current]!.swarm.manager;
  return named ?? (isForManager ? (names.find((name) => view.hosts[name]!.swarm.manager) ?? current) : current);
}
