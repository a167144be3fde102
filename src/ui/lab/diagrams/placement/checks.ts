import type { Check } from '../../../../lab/details/placement-checks.ts';
import { fill } from '../../../words/index.ts';
import { sizeText } from '../../map/model/bytes.ts';
import { code } from '../../map/model/code.ts';
import type { Candidate, Words } from './situation.ts';
import type { IconName } from '../../../controls/icons.tsx';

/** Without the prefix that nearly every key has. A label keeps it if it would look like one of a node's own properties. */
export const shortKey = (key: string): string =>
  key.replace(/^node\.(?:labels\.(?!(?:role|hostname|id|ip|platform\.\w+)(?![\w.-])))?/i, '');

const rounded = (n: number): number => Math.round(n * 100) / 100;

export function amountOf(is: Check['is'], n: number): string {
  if (is === 'cpus') return `${rounded(n / 1e9)}\u00a0CPU`;
  return is === 'memory' ? sizeText(n) : String(n);
}

/** What a requirement asks for, briefly and in a sentence. Undefined for those that every task has. */
export function demandOf(check: Check, { needs }: Words): { icon: IconName; text: string; label: string } | undefined {
  const demand = (icon: IconName, text: string, what = text) => ({ icon, text, label: fill(needs.node, { what }) });
  switch (check.is) {
    case 'constraint':
      return demand('label', code(shortKey(check.text)));
    case 'memory':
    case 'cpus':
    case 'device': {
      const amount = amountOf(check.is, check.wanted);
      const text = check.is === 'device' ? `${code(check.kind)} ×${amount}` : `reserve ${amount}`;
      return demand('chip', text, fill(needs[check.is], { amount, kind: code(check.kind) }));
    }
    case 'ports':
      return demand('port', portsOf(check), fill(needs.ports, { ports: check.ports.join(', ') }));
    case 'max-replicas':
      return demand('map', `max-per-node ${check.most}`, fill(needs.most, { n: check.most }));
    default:
      return undefined;
  }
}

export const portsOf = ({ ports }: Extract<Check, { is: 'ports' }>): string =>
  ports.map((port) => `:${port}`).join(' ');

/** How a node stands on a requirement. */
export function findingOf(check: Check, { has }: Words): string {
  switch (check.is) {
    case 'available':
      return has[check.state];
    case 'constraint': {
      const key = shortKey(check.key);
      if (check.actual) return code(`${key}=${check.actual}`);
      return fill(check.actual === undefined ? has.unknownKey : has.noLabel, {
        key: code(check.actual === undefined ? check.key : key),
      });
    }
    case 'memory':
    case 'cpus':
    case 'device': {
      const [free, total] = [check.free, check.total].map((n) => amountOf(check.is, n));
      const long = check.is === 'memory' ? has.freeMemory : has.free;
      return fill(check.is === 'device' ? has.devices : long, {
        free: free!,
        total: total!,
        kind: code(check.kind),
      });
    }
    case 'ports':
      return fill(check.isMet ? has.freePorts : has.usedPorts, { ports: check.ports.join(', ') });
    case 'max-replicas':
      return fill(check.isMet ? has.belowMost : has.atMost, { n: check.count, most: check.most });
    case 'platform':
      return fill(check.isMet ? has.platform : has.otherPlatform, { platform: code(check.actual) });
    case 'plugins':
      return check.isMet ? has.plugins : has.noPlugin;
  }
}

/** The positions of the requirements that are worth a line, those that rule a node out first. */
export function relevantChecks(candidates: readonly Candidate[], w: Words): number[] {
  const checks = candidates[0]?.checks ?? [];
  const positions = checks.map((_, i) => i);
  const decisive = positions.filter((i) => candidates.some((each) => !each.checks[i]!.isMet));
  const stated = positions.filter((i) => !decisive.includes(i) && demandOf(checks[i]!, w) !== undefined);
  return decisive.length + stated.length > 0 ? [...decisive, ...stated] : [0];
}
