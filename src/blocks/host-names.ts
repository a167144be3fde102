import { leadingDocker } from '../shell/invocations.ts';
import type { BlockCommand } from './page.ts';
import { hostNamePattern, isAddress } from '../lab/script/added-hosts.ts';
import { nearest } from '../text/nearest.ts';
import { listedAddresses } from './addresses.ts';
import { commandsOf, createsSwarm, joinsSwarm, loginTarget, needsManager, type Page } from './commands.ts';

/* Finds the names of hosts in a page's prompts, commands, samples and prose. */

export const isManagerName = (name: string): boolean => /manager|master|mgr/i.test(name);
export const isWorkerName = (name: string): boolean => /worker|wrk|slave/i.test(name);

const isHostLike = (word = ''): boolean =>
  /^[\w.-]*(?:(?:manager|master|mgr|worker|wrk|slave)[-_]?\d*|(?:node|vm|swarm|docker)[-_]?\d+)$/i.test(word);

/** The host name of a container is its short ID. */
const containerName = /^[\da-f]{12}$/;

/** The name in a prompt such as `root@node1:~#`, `[node1]$` or `node1$`. */
export function nameInPrompt(prompt: string): string | undefined {
  const [, name = ''] =
    /^\[([\w.-]+)\]|@([\w.-]+)|^\(?([\w.-]+)\)?(?::\S*)? ?[$#>]$/.exec(prompt)?.filter(Boolean) ?? [];
  const isOther = /^(?:localhost|root|user|(?:ba)?sh(?:-[\d.]+)?|PS|C)$/.test(name) || containerName.test(name);
  return hostNamePattern.test(name) && !isOther && !isAddress(name) ? name : undefined;
}

/** The full name of a host that a prompt shows without its domain. */
export const withDomain = (name: string | undefined, known: readonly string[]): string | undefined =>
  known.find((each) => each.split('.')[0] === name) ?? name;

export const isContainerPrompt = (prompt: string): boolean =>
  /^[~/]\S* #$|^(?:ba)?sh-[\d.]+[#$]$|@[\da-f]{12}\b/.test(prompt);

/** The nodes in a sample of `docker node ls`. */
export const listedNodes = ({ sample }: BlockCommand): { name: string; isLeader: boolean; isManager: boolean }[] =>
  sample.flatMap((row) => {
    const [, name] = /^\s*\S+ +(?:\* +)?(\S+) +(?:Ready|Down|Unknown) +(?:Active|Pause|Drain)/.exec(row) ?? [];
    return name === undefined || containerName.test(name)
      ? []
      : { name, isLeader: row.includes('Leader'), isManager: /Leader|[Rr]eachable/.test(row) };
  });

/** Tells which hosts begin as managers: by their names, and by the samples before the page promotes any. */
export function managersOn(page: Page): (name: string) => boolean {
  const commands = commandsOf(page);
  const promotion = commands.findIndex(({ text }) => /node promote|--role/.test(text));
  const listed = commands.slice(0, promotion < 0 ? undefined : promotion).flatMap(listedNodes);
  return (name) => listed.find((node) => node.name === name)?.isManager ?? isManagerName(name);
}

/**
 * The host that a command connects to, creates or changes. Only names like `node2` and `swarm-manager` count, because
 * any other word may be a mistake that a test should find. After `ssh`, so does any name that ends in a number.
 * @param hasInventory whether the page lists its hosts
 */
function nameInCommand({ text }: BlockCommand, hasInventory: boolean): string | undefined {
  const [, machine] = /docker-machine (?:env|ip|ssh) (\w[\w.-]*)(?![\w.$-])/.exec(text) ?? [];
  if (machine !== undefined) return machine;
  const [, created] = /^docker-machine create .* (\S+)$/.exec(text) ?? [];
  const [, requested] = /^(?:curl|ping) (?:-\S+ (?:\d+ )?)*(?:http:\/\/)?([\w-]+)(?:[:/]|$)/.exec(text) ?? [];
  const nodes = leadingDocker(text.replace(/<.*>|\[.*\]/g, ''), 'node')?.operands ?? [];
  // If the page lists its hosts, a further one beyond the usual three is more likely to be a mistake.
  const likely = hasInventory ? /(?:\D0?[12]|(?:node|vm)\D?0?3|[a-z])$/ : /(?:\D0?[1-8]|[a-z])$/;
  const node = nodes.find((word) => isHostLike(word) && likely.test(word));
  const login = loginTarget(text);
  const [, stem] = /^([a-z][\w-]*?)[-_]?\d+$/i.exec(login ?? '') ?? [];
  if (stem !== undefined && nearest(stem, ['manager', 'worker']) === undefined) return login;
  return [login, created, node, requested].find(isHostLike);
}

/** Whether a name resembles a known one with the same number, as `wrk-1` does `wrk-01`. */
function isMisspelled(name: string, known: readonly string[]): boolean {
  const numberOf = (host: string): number => Number(/\d*$/.exec(host)![0]);
  return (
    nearest(
      name,
      known.filter((each) => numberOf(each) === numberOf(name)),
    ) !== undefined
  );
}

/** In prose, only a name with a role and a number is certainly a host's. */
const nameInProse = /(?<![\w./<-])[\w-]*(?:manager|master|mgr|worker|wrk)[-_]?\d{1,2}(?![\w>-]|\.\w)/g;

const nameWithRole = /(?<![\w./<-])([\w-]+[-_])(?:manager|master|mgr|worker|wrk)(?![\w>-]|\.\w)/g;
const [loginBefore, loginAfter] = [
  /\b(?:log ?(?:in|on)|ssh|sign in) ?(?:in)?(?:to)? \W?$/i,
  /^\W?[에로] ?(?:접속|로그인)/,
];

/**
 * The hosts among the names with a role but no number. Unlike `cert-manager`, `prod-manager` is one if the reader is to
 * log in to it, or if the page also has `prod-1`.
 */
const unnumberedHosts = (text: string, known: readonly string[]): string[] =>
  [...text.matchAll(nameWithRole)].flatMap(({ 0: name, 1: stem, index }) => {
    const isLogin =
      loginBefore.test(text.slice(Math.max(0, index - 20), index)) ||
      loginAfter.test(text.slice(index + name.length, index + name.length + 10));
    return isLogin || known.some((host) => host.startsWith(stem!) && /^\d+$/.test(host.slice(stem!.length)))
      ? name
      : [];
  });

/** The host to which a page first logs in, if it has been on a manager until then. */
function hostAfterManager(commands: readonly BlockCommand[]): string | undefined {
  const login = commands.findIndex(({ text }) => loginTarget(text) !== undefined);
  const hasManaged = commands.slice(0, Math.max(login, 0)).some(({ text }) => needsManager(text));
  return hasManaged ? loginTarget(commands[login]!.text) : undefined;
}

/** The hosts that a page mentions. The first is the one that creates the swarm, and undefined if the page doesn't name it. */
export function mentionedHosts(page: Page, pageText: string): [string | undefined, ...string[]] {
  const commands = commandsOf(page);
  const listed = commands.flatMap(listedNodes);
  const promptHost = (prompt: string): string | undefined =>
    withDomain(
      nameInPrompt(prompt),
      listed.map(({ name }) => name),
    );
  const hostsOf = (runs: (text: string) => boolean): (string | undefined)[] =>
    commands.filter(({ text }) => runs(text)).map(({ text, prompt }) => loginTarget(text) ?? promptHost(prompt));
  const inventory = new Set([
    ...listed.map(({ name }) => name),
    ...listedAddresses(pageText, (word) => isHostLike(word) && /[\d-]/.test(word)).keys(),
  ]);
  const mentioned = [
    ...commands.map(({ prompt }) => promptHost(prompt)),
    ...commands
      .map((each) => nameInCommand(each, inventory.size > 1))
      .filter((name) => !isMisspelled(name ?? '', [...inventory])),
    ...inventory,
    ...page.flatMap((block) => block?.lead.match(nameInProse) ?? []),
  ].filter((name) => name !== undefined);
  const names = [...new Set([...mentioned, ...unnumberedHosts(pageText, mentioned)])]
    .filter((name) => hostNamePattern.test(name))
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const elsewhere = [...hostsOf(joinsSwarm), hostAfterManager(commands)];
  const first = [
    ...hostsOf(createsSwarm),
    listed.find(({ isLeader }) => isLeader)?.name,
    names.find(isManagerName),
    names.find((name) => !isWorkerName(name) && !elsewhere.includes(name)),
  ].find((name) => name !== undefined && names.includes(name));
  // A later page of a series may only name node3, which is no reason to make it the manager.
  const isGuess =
    first !== undefined && !isManagerName(first) && listed.length === 0 && !hostsOf(createsSwarm).includes(first);
  const leader = isGuess ? first.replace(/(?<=\D0?)[2-9]$/, '1') : first;
  return [leader, ...names.filter((name) => name !== leader)];
}
