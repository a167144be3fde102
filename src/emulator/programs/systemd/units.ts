import type { Host, Unit } from '../../host/index.ts';
import { unitFiles } from '../../host/systemd/unit-file.ts';
import { wholePattern } from '../../text/pattern.ts';
import { NotEmulated, type Declared, type Options } from '../shared/options.ts';
import { isPattern, unitId } from './common.ts';

export const OPTIONS = `t|type= state= failed a|all p|property= P= value q|quiet no-legend plain now no-block no-reload
  l|full n|lines= o|output= s|signal=`;
export type Given = Options<Declared<typeof OPTIONS>>;

/** The values of an option that can be repeated, or list several with commas. */
export const listOf = (options: Given, name: Declared<typeof OPTIONS>): string[] =>
  options.values(name).flatMap((list) => list.split(','));

/** The units that match any of the patterns, sorted by name. Without patterns, all of them. */
export const matching = (host: Host, patterns: readonly string[]): Unit[] =>
  [...host.services.values()]
    .filter(({ id }) => patterns.length === 0 || patterns.some((pattern) => wholePattern(pattern).test(id)))
    .sort((a, b) => (a.id < b.id ? -1 : 1));

/** Units that a real host with the lab's programs has, so it would be wrong to say that they don't exist. */
const ELSEWHERE = /^(systemd-.*|cron|dbus|networking|ufw|firewalld|nftables)\.service$|\.target$/;

/** The units that a command line names. One that doesn't exist is returned as its name. */
export const named = (host: Host, words: readonly string[]): (Unit | string)[] =>
  words.flatMap((word): (Unit | string)[] => {
    const id = unitId(word).replace(/^sshd\./, 'ssh.');
    const found = matching(host, [id]).filter(({ loadState, active }) => active || loadState !== 'not-found');
    if (found.length > 0 || isPattern(id)) return found;
    if (ELSEWHERE.test(id) || unitFiles(host.root.files, id).length > 0)
      throw new NotEmulated(`the unit ${id}`, 'Hosts have docker, docker.socket, containerd and ssh.');
    return [id];
  });

export function stateOf({ phase, active, result, triggers }: Unit): readonly [active: string, sub: string] {
  if (phase) return [phase === 'stop-sigterm' ? 'deactivating' : 'activating', phase];
  if (active) return ['active', triggers?.active === false ? 'listening' : 'running'];
  return result === 'success' ? ['inactive', 'dead'] : ['failed', 'failed'];
}

export const descriptionOf = (unit: Unit): string => unit.values('Description').at(-1) ?? unit.id;

export const fileStateOf = ({ loadState, enabled }: Unit): string =>
  loadState === 'masked' ? 'masked' : enabled ? 'enabled' : 'disabled';

/** Whether a unit's files have changed since they were loaded. systemd 252 overlooks a unit's first drop-in. */
export function isStale(host: Host, { id, files }: Unit): boolean {
  const now = unitFiles(host.root.files, id).slice(0, files.length > 1 ? undefined : 1);
  return JSON.stringify(now) !== JSON.stringify(files);
}

export const staleWarning = (host: Host, unit: Unit): string =>
  isStale(host, unit)
    ? `Warning: The unit file, source configuration file or drop-ins of ${unit.id} changed on disk. Run 'systemctl daemon-reload' to reload units.\n`
    : '';
