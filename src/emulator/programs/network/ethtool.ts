import type { Card, Device } from '../../net/index.ts';
import { Exit, NotEmulated, program, readOptions } from '../shared/options.ts';
import { isCapable } from './privilege.ts';

/* The layout and messages were recorded with ethtool 6.1. Only the main features of a card are listed. */

const CHECKSUM = 'tx-checksum-ip-generic';

/** Each group's short name for `-K`, its name in `-k`, and the kernel's features in it. */
const groups = [
  'rx rx-checksumming rx-checksum',
  `tx tx-checksumming tx-checksum-ipv4 ${CHECKSUM} tx-checksum-ipv6 tx-checksum-fcoe-crc tx-checksum-sctp`,
  'sg scatter-gather tx-scatter-gather tx-scatter-gather-fraglist',
  'tso tcp-segmentation-offload tx-tcp-segmentation tx-tcp6-segmentation',
  'gso generic-segmentation-offload tx-generic-segmentation',
  'gro generic-receive-offload rx-gro',
  'lro large-receive-offload rx-lro',
  '- tx-udp_tnl-segmentation tx-udp_tnl-segmentation',
  '- tx-udp_tnl-csum-segmentation tx-udp_tnl-csum-segmentation',
].map((line) => ({ names: line.split(' ', 2), features: line.split(' ').slice(2) }));
const allFeatures = groups.flatMap(({ features }) => features);

const isFixed = ({ driver }: Card, feature: string): boolean =>
  /ipv[46]|fcoe|sctp|fraglist|lro/.test(feature) || (driver !== 'vmxnet3' && feature.includes('_tnl'));

/** TCP segmentation needs checksums and scatter-gather. */
const isOn = (card: Card, feature: string): boolean =>
  !isFixed(card, feature) &&
  !card.disabled.has(feature) &&
  (!feature.startsWith('tx-tcp') || (isOn(card, CHECKSUM) && isOn(card, 'tx-scatter-gather')));

function showFeatures(card: Card): string {
  const state = (feature: string): string =>
    isOn(card, feature)
      ? 'on'
      : isFixed(card, feature)
        ? 'off [fixed]'
        : card.disabled.has(feature)
          ? 'off'
          : 'off [requested on]';
  return groups
    .map(({ names: [, name], features }) =>
      features.length === 1
        ? `${name}: ${state(features[0]!)}\n`
        : `${name}: ${features.some((each) => isOn(card, each)) ? 'on' : 'off'}\n${features.map((each) => `\t${each}: ${state(each)}\n`).join('')}`,
    )
    .join('');
}

/** Reports the changes only if they differ from those that were asked for. */
function changeFeatures(card: Card, words: readonly string[]): string {
  const wanted = new Map<string, boolean>();
  for (let n = 0; n < words.length; n += 2) {
    const [name = '', state] = words.slice(n);
    if (state !== 'on' && state !== 'off')
      throw new Exit(
        `ethtool (-K): flag '${state ?? '(null)'}' for parameter '(null)' is not followed by 'on' or 'off'\n`,
      );
    const features = groups.find(({ names }) => names.includes(name))?.features ?? [name];
    if (!allFeatures.includes(features[0]!)) throw new NotEmulated(`the feature ${name}`);
    for (const feature of features) wanted.set(feature, state === 'on');
  }
  const before = allFeatures.map((feature) => isOn(card, feature));
  for (const [feature, on] of wanted) card.disabled[on ? 'delete' : 'add'](feature);
  const lines = allFeatures.flatMap((feature, n) => {
    const on = isOn(card, feature);
    if (wanted.get(feature) && !on) return `${feature}: off [requested on]\n`;
    return on === before[n] ? [] : `${feature}: ${on ? 'on' : 'off'}${wanted.has(feature) ? '' : ' [not requested]'}\n`;
  });
  if (wanted.size > 0 && [...wanted].every(([feature, on]) => on && !isOn(card, feature)))
    throw new Exit(`Could not change any device features\nActual changes:\n${lines.join('')}`);
  return lines.some((line) => line.includes('[')) ? `Actual changes:\n${lines.join('')}` : '';
}

function showDriver(device: Device | undefined): string {
  if (!device || device.kind === 'loopback')
    throw new Exit(`Cannot get driver information: ${device ? 'Operation not supported' : 'No such device'}\n`, 71);
  const driver = device.kind === 'ether' ? device.owner.card.driver : device.kind;
  const [version, bus = '', firmware = ''] = {
    virtio_net: ['1.0.0', '0000:00:03.0'],
    vmxnet3: ['1.7.0.0-k-NAPI', '0000:0b:00.0'],
    bridge: ['2.3', 'N/A', 'N/A'],
    veth: ['1.0'],
    vxlan: ['0.1'],
  }[driver];
  return `driver: ${driver}\nversion: ${version}\nfirmware-version: ${firmware}\nexpansion-rom-version: \nbus-info: ${bus}\nsupports-statistics: ${/bridge|vxlan/.test(driver) ? 'no' : 'yes'}\nsupports-test: no\nsupports-eeprom-access: no\nsupports-register-dump: ${driver === 'vmxnet3' ? 'yes' : 'no'}\nsupports-priv-flags: no\n`;
}

/** Shows a network card's driver, and shows and changes its offloads. */
export const main = program(function* (self) {
  const misuse = new Exit('ethtool: bad command line argument(s)\nFor more information run ethtool -h\n');
  const { has, operands } = yield* readOptions(self, 'i|driver k|show-features|show-offload K|features|offload', {
    exact: true,
    invalid: () => misuse,
  });
  const [name, ...words] = operands;
  if (name === undefined || (words.length > 0 && !has('K'))) throw misuse;
  const { plug } = self.space;
  const device = plug.devices.get(name);
  if (has('i')) throw new Exit(showDriver(device), 0);
  if (!device)
    throw new Exit(
      'netlink error: no device matches name (offset 24)\nnetlink error: No such device\n',
      has('K') ? 92 : 1,
    );
  if (!has('k') && !has('K')) throw new NotEmulated("showing a link's settings", 'Use -i, -k or -K.');
  if (device.kind !== 'ether') throw new NotEmulated('offloading on a virtual interface');
  if (has('k')) throw new Exit(`Features for ${name}:\n${showFeatures(plug.card)}`, 0);
  if (!isCapable(self, 'NET_ADMIN')) throw new Exit('netlink error: Operation not permitted\n', 92);
  const report = changeFeatures(plug.card, words);
  plug.announceChange();
  yield* self.print(report);
  return 0;
});
