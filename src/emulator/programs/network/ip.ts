import type { Process } from '../../host/index.ts';
import { isBusybox } from '../shared/busybox.ts';
import { Exit, NotEmulated, program, undeclaredOption } from '../shared/options.ts';
import { linkNamed, selectors, setLink, showLinks, type Flag } from './ip-link.ts';
import { isIdle, neighbours, network, prefixOf, routed } from './links.ts';
import { isAddress } from './names.ts';
import { namespaceAt, runIn } from './nsenter.ts';

/* Words can be abbreviated, and mean the first in their list that begins so. */
const options =
  'loops family 4 6 0 M B human-readable iec stats statistics details resolve oneline timestamp tshort Version force batch brief json pretty rcvbuf color help netns Numeric all echo';
const objects =
  'address addrlabel maddress route rule neighbor neighbour ntable ntbl link l2tp fou ila macsec tunnel tunl tuntap tap token tcpmetrics tcp_metrics monitor xfrm mroute mrule netns netconf vrf sr nexthop mptcp ioam help stats';
const verbs =
  'add change replace delete list show lst get set flush save restore append prepend showdump exec identify pids monitor attach list-id xstats afstats property help';

const implemented: readonly Flag[] = ['4', '6', 'brief', 'details', 'oneline', 'stats'];

const complete = (word: string, list: string): string | undefined =>
  list.split(' ').find((each) => word !== '' && each.startsWith(word));

function routes(self: Process, words: readonly string[]): string {
  const {
    to,
    dev,
    table = 'main',
  } = selectors(words, ['to', 'dev', 'table'], 'root match exact vrf proto type scope via src cache cached all');
  if (table !== 'main') throw new NotEmulated(`the table ${table}`);
  const all = routed(self).filter((link) => !dev || link === linkNamed(self, dev));
  const device = (name: string): string => (dev ? '' : `dev ${name} `);
  const busybox = isBusybox(self);
  const how = busybox ? 'scope link  src' : 'proto kernel scope link src';
  return [
    ...all.flatMap(({ gateway, name }) => (gateway ? `default via ${gateway} ${device(name)}\n` : [])),
    ...all.map(
      (link) =>
        `${network(link)}/${prefixOf(link)} ${device(link.name)}${how} ${link.ip} ${isIdle(link) && !busybox ? 'linkdown ' : ''}\n`,
    ),
  ]
    .filter((row) => !to || row.startsWith(`${to.replace(/^[0.]+\/0$/, 'default')} `))
    .join('');
}

function routeTo({ space: { plug }, user }: Process, words: readonly string[]): string {
  const { to = '' } = selectors(words, ['to'], 'from iif oif');
  const target = /^\d+(\.\d+){0,2}$/.test(to) ? `${to}.0.0.0`.split('.', 4).join('.') : to;
  if (!isAddress(target)) throw new Exit(`Error: any valid prefix is expected rather than "${to}".\n`);
  if (plug.owns(target)) return `local ${target} dev lo src ${target} uid ${user.uid} \n    cache <local> \n`;
  const { reaches, gateway, name, ip } = plug.deviceTo(target);
  if (!reaches(target) && !gateway) throw new Exit('RTNETLINK answers: Network is unreachable\n', 2);
  return `${target} ${reaches(target) ? '' : `via ${gateway} `}dev ${name} src ${ip} uid ${user.uid} \n    cache \n`;
}

function showNeighbours(self: Process, words: readonly string[]): string {
  const { to, dev } = selectors(words, ['to', 'dev'], 'nud proxy unused vrf nomaster');
  const wanted = dev && linkNamed(self, dev);
  return neighbours(self)
    .filter(({ ip, link }) => (!to || ip === to) && (!wanted || link === wanted))
    .map(
      ({ ip, link, mac, isPermanent }) =>
        `${ip} ${dev ? '' : `dev ${link.name} `}lladdr ${mac} ${isPermanent ? 'PERMANENT' : 'REACHABLE'} \n`,
    )
    .join('');
}

function answer(
  self: Process,
  flags: ReadonlySet<Flag>,
  [first, second = 'show', ...words]: readonly string[],
): string {
  if (first === undefined) throw new Exit('Usage: ip [ OPTIONS ] OBJECT { COMMAND | help }\n');
  const unknown = (word: string, text: string, status?: number): Exit =>
    isBusybox(self) ? new Exit(`ip: invalid argument '${word}' to 'ip'\n`) : new Exit(text, status);
  const object = complete(first, objects)?.replace('bour', 'bor');
  if (!object) throw unknown(first, `Object "${first}" is unknown, try "ip help".\n`);
  if (!/^(address|link|route|neighbor|netns)$/.test(object)) throw new NotEmulated(`ip ${object}`);
  const verb = complete(second, object === 'link' ? `set ${verbs}` : verbs)?.replace(/^li?st$/, 'show');
  if (!verb) throw unknown(second, `Command "${second}" is unknown, try "ip ${object} help".\n`, 255);
  const command = `${object} ${verb}`;
  if (/^(link|address) show/.test(command)) return showLinks(self, flags, words, object === 'link');
  for (const flag of ['details', 'stats'] as const) if (flags.has(flag)) throw new NotEmulated(`ip -${flag} ${object}`);
  switch (command) {
    case 'link set':
      setLink(self, words);
      return '';
    case 'route show':
      return flags.has('6') ? '' : routes(self, words);
    case 'route get':
      return routeTo(self, words).replace('\n', flags.has('oneline') ? '\\' : '\n');
    case 'neighbor show':
      return flags.has('6') ? '' : showNeighbours(self, words);
    // Docker keeps its namespaces in another folder, unless somebody links the two.
    case 'netns show':
      return self.disk.exists(NAMESPACES)
        ? self.disk
            .list(NAMESPACES)
            .map((name) => `${name}\n`)
            .join('')
        : '';
    default:
      throw new Exit(`ip ${command} is not emulated by Swarmbox.\n`, 2);
  }
}

const NAMESPACES = '/var/run/netns';

/** Shows addresses, links, routes and neighbours like BusyBox or iproute2, and changes MTUs. */
export const main = program(function* (self) {
  const words = self.argv.slice(1);
  const flags = new Set<Flag>();
  while (words[0]?.startsWith('-')) {
    const word = words.shift()!;
    let name = complete(word.replace(/^--?|=.*/g, ''), options)?.replace('statistics', 'stats');
    if (name === 'family') name = { inet: '4', inet6: '6' }[words.shift() ?? ''] ?? name;
    const flag = implemented.find((each) => each === name);
    const invalid = (): Error =>
      name ? new NotEmulated(`option ${word}`) : new Exit(`Option "${word}" is unknown, try "ip -help".\n`, 255);
    if (flag) flags.add(flag);
    else
      yield* undeclaredOption(
        self,
        name === 'help' ? '--help' : word,
        implemented.map((each) => `-${each}`),
        { invalid },
      );
  }
  const [object = '', verb = '', name = '', ...argv] = words;
  if (complete(object, objects) === 'netns' && complete(verb, verbs) === 'exec') {
    const path = `${NAMESPACES}/${name}`;
    if (argv.length === 0) throw new Exit('No command specified\n', 255);
    if (!self.disk.exists(path))
      throw new Exit(`Cannot open network namespace "${name}": No such file or directory\n`, 255);
    return yield* runIn(self, self.space.inNetwork(namespaceAt(self, path)), argv);
  }
  yield* self.print(answer(self, flags, words));
  return 0;
});
