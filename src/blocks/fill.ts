import { leadingDocker } from '../shell/invocations.ts';
import type { BlockCommand } from './page.ts';
import { isAddress } from '../lab/script/added-hosts.ts';
import { managerAddresses } from './addresses.ts';
import type { BlockHost, ClusterView } from './cluster-view.ts';
import { commandsOf, loginTarget, type Page } from './commands.ts';
import { isManagerName } from './host-names.ts';
import { candidatesIn } from './placeholders.ts';
import { containersLike, foreignIds, nameBeside, unnamedService } from './sample-objects.ts';

/* Replaces what a command has from its author's cluster with the same thing from the lab. */

export interface Replacement {
  readonly from: string;
  readonly to: string;
}

interface Context {
  readonly command: BlockCommand;
  readonly page: Page;
  readonly view: ClusterView;
  /** The host that runs the command. */
  readonly host: string;
}

/** Returns the replacement, and notes it if it differs. Undefined keeps the text. */
type Replace = (from: string, to: string | undefined) => string;

const space = String.raw`(?:[ \t]|\\\n)+`;
/** One argument. A placeholder in it may contain spaces. */
const argument = String.raw`(?:<[^<>\n]+>|\[[^\]\n]+\]|\{[^{}\n]+\}|\$\([^)]*\)|"[^"\s]*"|[^\s"';&|\\#])+`;
const ipAddress =
  /(?<![\w./-]|\/\/\w+:)\d{1,3}(?:\.\d{1,3}){3}(?![\w.-]|\/\d\d?\b)|(?<=\/\/)\d{1,3}(?:\.\d{1,3}){3}\b/g;

const hostsOf = ({ hosts }: ClusterView): BlockHost[] => Object.values(hosts);
const managerOf = (view: ClusterView): BlockHost =>
  hostsOf(view).find(({ swarm }) => swarm.manager) ?? hostsOf(view)[0]!;
const hostAt = (view: ClusterView, name: string | undefined): BlockHost | undefined =>
  hostsOf(view).find((host) => host.name === name || host.address === name);

/** The host on which the command takes effect, which `ssh` may lead to. */
const reachedHost = (text: string, { view, host }: Context): BlockHost =>
  hostAt(view, loginTarget(text)) ?? view.hosts[host]!;

/** Blogs and word processors turn `--` into a dash, and straight quotes into curly ones. */
const typography = /"[^"]*"|'[^']*'|#.*|<<[^]*|((?<=\s)[—–] ?(?=[a-z]))|([“”])|([‘’])/g;

const fillTypography = (text: string, _: Context, replace: Replace): string =>
  text.replace(typography, (all, dash?: string, double?: string, single?: string) =>
    replace(all, dash ? '--' : double ? '"' : single && "'"),
  );

export const hasTypography = (text: string): boolean =>
  [...text.matchAll(typography)].some((match) => match.slice(1).some(Boolean));

/** The lab's hosts are ready, so what a tool for virtual machines would do is done with `ssh`, which needs no key. */
function fillMachineTools(text: string, { view }: Context, replace: Replace): string {
  return text
    .replace(/\$\(docker-machine ip ([\w.-]+)\)/g, (all, name: string) => replace(all, view.hosts[name]?.address))
    .replace(/\bdocker-machine ip ("?[\w$][\w${}".-]+)/g, (all, name: string) =>
      replace(all, `ssh ${name} hostname -i`),
    )
    .replace(/^eval "?\$\(docker-machine env (\w[\w.-]*)\)"?$/, (all, name: string) => replace(all, `ssh ${name}`))
    .replace(/\b(?:(?:docker-machine|vagrant) ssh|multipass (?:shell|exec))(?= [\w$])/g, (all) => replace(all, 'ssh'))
    .replace(/^(ssh|scp) -i +(?:<[^>]+>\S*|\S+)/, (all, program: string) => replace(all, program))
    .replace(/^(ssh \S+) (?:--|-c) /, '$1 ');
}

/** The host that a placeholder for an address means: `<MANAGER-IP>`, `<worker2 ip>`, `your_server_ip`. */
function hostMeantBy(placeholder: string, view: ClusterView): BlockHost | undefined {
  const address = /(?<![a-z])ip(?:v4)?(?![a-z])|addr(?:ess)?|주소|아이피/g;
  const text = placeholder.toLowerCase();
  if (text.match(address) === null) return undefined;
  const letters = (name: string): string => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');
  const rest = letters(text.replace(address, ''));
  const named = hostsOf(view).findLast(({ name }) => rest.includes(letters(name)));
  if (named) return named;
  if (/manager|master|leader|매니저|마스터|리더/.test(rest)) return managerOf(view);
  const number = Number(/\d+/.exec(rest)?.[0] ?? 1);
  if (/worker|워커/.test(rest)) return hostsOf(view).filter((host) => host !== managerOf(view))[number - 1];
  const anyHost =
    /^(?:your|my|any|the|of|a|swarm|docker|node|host|server|machine|vm|public|private|노드|서버|호스트|의|\d)*$/;
  return anyHost.test(rest) ? hostsOf(view)[number - 1] : undefined;
}

/** The addresses that the page's author had, each with the host that takes its place. */
function sampleAddresses(page: Page, view: ClusterView): Map<string, BlockHost | undefined> {
  const texts = commandsOf(page).map(({ text }) => text);
  const managers = managerAddresses(page);
  const logins = new Set(texts.flatMap((text) => loginTarget(text) ?? []).filter(isAddress));
  const others = [...logins].filter((address) => !managers.includes(address));
  const free = hostsOf(view).slice(managers.length > 0 ? 1 : 0);
  return new Map([
    ...managers.map((address) => [address, hostsOf(view)[0]] as const),
    ...others.map((address, i) => [address, free[i]] as const),
  ]);
}

function fillAddresses(text: string, { page, view }: Context, replace: Replace): string {
  const samples = sampleAddresses(page, view);
  // The routing mesh answers on every node, so any will do for a request.
  const anyNode = /^(?:curl|wget) /.test(text) ? hostsOf(view)[0] : undefined;
  const isInternal = (address: string): boolean => /^(?:127|0|10\.0|172\.1[78])\./.test(address);
  // Authors number their hosts in order, beginning with the manager.
  const [manager = ''] = [...samples].find(([, host]) => host === hostsOf(view)[0]) ?? [];
  const lastPart = (address: string): number => Number(address.split('.')[3]);
  const neighbor = (address: string): BlockHost | undefined => hostsOf(view)[lastPart(address) - lastPart(manager)];
  let filled = text.replace(ipAddress, (address) => {
    const host = samples.get(address) ?? (isInternal(address) || !anyNode ? undefined : (neighbor(address) ?? anyNode));
    return hostAt(view, address) ? address : replace(address, host?.address);
  });
  for (const { text: placeholder } of candidatesIn(filled))
    filled = filled.replace(placeholder, () => replace(placeholder, hostMeantBy(placeholder, view)?.address));
  return filled;
}

/** Whether the shell works a value out. A plain variable may be another host's, unless the command passes it on. */
const isComputed = (value: string, text: string): boolean =>
  /\$\(|`/.test(value) || (value.includes('$') && !leadingDocker(text));

/** A node can only advertise an address or an interface of its own. */
function fillOwnAddress(text: string, context: Context, replace: Replace): string {
  const flag = new RegExp(`(--(?:advertise|listen|data-path)-addr(?:=|${space}))(${argument})`, 'g');
  return text.replace(flag, (all, before: string, value: string) => {
    const [, given = '', port = ''] = /^(.*?)(:\d+)?$/.exec(value) ?? [];
    const isValid = /^(?:eth0|0\.0\.0\.0)$/.test(given) || isComputed(given, text);
    return isValid ? all : before + replace(given, reachedHost(text, context).address) + port;
  });
}

function joinsAsManager(token: string, text: string, context: Context): boolean {
  const role = (words: string): boolean | undefined =>
    /worker|워커/i.test(words) ? false : /manager|매니저/i.test(words) ? true : undefined;
  const samples = commandsOf(context.page)
    .flatMap(({ sample }) => sample)
    .join('\n');
  const before = token.length > 20 && samples.includes(token) ? samples.slice(0, samples.indexOf(token)) : '';
  return (
    role(token) ??
    role(/joined a swarm as a \w+/.exec(context.command.sample.join())?.[0] ?? '') ??
    role(before.match(/To add a \w+/g)?.at(-1) ?? '') ??
    isManagerName(reachedHost(text, context).name)
  );
}

function fillJoin(text: string, context: Context, replace: Replace): string {
  const { view } = context;
  const { swarm } = view;
  if (!swarm) return text;
  const fillArgument = (all: string, flag: string | undefined, gap: string | undefined, value: string): string => {
    if (isComputed(value, text) || (flag !== undefined && flag !== '--token')) return all;
    if (flag === undefined)
      return hostAt(view, value.replace(/:\d+$/, ''))?.swarm.manager || value.startsWith('-')
        ? all
        : replace(value, managerOf(view).address + (/:\d+$/.exec(value)?.[0] ?? ':2377'));
    if (value === swarm.workerToken || value === swarm.managerToken) return all;
    return flag + gap! + replace(value, joinsAsManager(value, text, context) ? swarm.managerToken : swarm.workerToken);
  };
  const eachArgument = new RegExp(`(?:(--[\\w-]+)(=|${space}))?(${argument})`, 'g');
  return text.replace(
    new RegExp(`(docker +swarm +join)((?:${space}${argument})+)`, 'g'),
    (_, start: string, rest: string) => {
      const filled = rest.replace(eachArgument, fillArgument);
      const lacksAddress = /^\s*--token[= ]+SWMTKN\S+$/.test(filled);
      return start + filled + (lacksAddress ? ` ${managerOf(view).address}:2377` : '');
    },
  );
}

/** Replaces an ID by the name that a sample shows beside it, or by the lab's container of the same service. */
function fillIds(text: string, { page, view, host }: Context, replace: Replace): string {
  const nameFor = (id: string): string | undefined =>
    containersLike(id, page, view).find((container) => container.host === host)?.name ?? nameBeside(id, page, view);
  return foreignIds(text, view)
    .reduce((filled, id) => filled.replace(id, () => replace(id, nameFor(id))), text)
    .replace(/(?<=docker service (?!create)\w+ (?:.* )?)[a-z]+_[a-z]+(?=[\s=]|$)/, (name) =>
      replace(name, unnamedService(name, page, view)),
    );
}

/** A command with the lab's tokens, addresses and IDs, and a list of what was replaced. */
export function fill(context: Context): { text: string; replacements: Replacement[] } {
  const replacements: Replacement[] = [];
  const replace: Replace = (from, to = from) => {
    if (to !== from && !replacements.some((each) => each.from === from)) replacements.push({ from, to });
    return to;
  };
  const steps = [fillTypography, fillMachineTools, fillOwnAddress, fillJoin, fillAddresses, fillIds];
  return { text: steps.reduce((text, step) => step(text, context, replace), context.command.text), replacements };
}
