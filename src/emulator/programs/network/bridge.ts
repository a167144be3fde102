import type { Device } from '../../net/index.ts';
import { Exit, NotEmulated, program, readOptions } from '../shared/options.ts';
import { linkNamed, selectors } from './ip-link.ts';
import { flagsOf, links } from './links.ts';

/** A port's entries in the forwarding database, without those for multicast and VLANs. */
const entriesOf = ({ mac, master, peer, tunnel }: Device, dev: string): string[] => [
  ...(peer ? [`${peer.mac} ${dev}master ${master!.name} \n`] : []),
  `${mac} ${dev}master ${master!.name} permanent\n`,
  ...(tunnel?.remotes() ?? []).map(
    (remote) => `${remote.mac} ${dev}dst ${remote.owner.address} link-netnsid 0 self permanent\n`,
  ),
];

const portText = (port: Device): string =>
  `${port.index}: ${port.name}${port.peer ? `@if${port.peer.index}` : ''}: <${flagsOf(port)}> mtu ${port.mtu} master ${port.master!.name} state forwarding priority 32 cost ${port.tunnel ? 100 : 2} \n`;

/** `bridge fdb show` and `bridge link show`, as recorded with iproute2 6.1. */
export const main = program(function* (self) {
  const { operands } = yield* readOptions(self, '', {
    singleDash: true,
    invalid: (option) => new NotEmulated(`option ${option}`),
  });
  const [word, verb = 'show', ...words] = operands;
  if (!word) throw new Exit('Usage: bridge [ OPTIONS ] OBJECT { COMMAND | help }\n', 255);
  const object = ['link', 'fdb', 'mdb', 'vlan', 'vni', 'monitor', 'help'].find((each) => each.startsWith(word));
  if (!object) throw new Exit(`Object "${word}" is unknown, try "bridge help".\n`, 255);
  if (!/link|fdb/.test(object) || !['show', 'list', 'lst'].some((each) => each.startsWith(verb)))
    throw new NotEmulated(`${object} ${verb}`);
  const { brport, dev = brport, br } = selectors(words, ['dev', 'brport', 'br'], 'vlan state dynamic self master');
  const [port, bridge] = [dev, br].map((name) => name && linkNamed(self, name));
  const ports = links(self).filter(
    (link) => link.master && (!port || link === port) && (!bridge || link.master === bridge),
  );
  yield* self.print(
    ports
      .flatMap((link) => (object === 'link' ? portText(link) : entriesOf(link, dev ? '' : `dev ${link.name} `)))
      .join(''),
  );
  return 0;
});
