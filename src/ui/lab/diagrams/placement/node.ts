import type { Check } from '../../../../lab/details/placement-checks.ts';
import type { Reservation, SwarmPlacement } from '../../../../lab/details/placement.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { HostPicture, Shape, Amount } from '../../map/model/picture.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import { workloadsOn } from '../../map/model/plain-picture.ts';
import type { Scene } from '../diagram.ts';
import { findingOf, relevantChecks, shortKey, portsOf, amountOf } from './checks.ts';
import type { Candidate, Situation, Words } from './situation.ts';
import type { IconName } from '../../../controls/icons.tsx';

type Resource = Extract<Check, { total: number }> & { readonly is: 'memory' | 'cpus' };

const mostPlaces = 5;

/** A node with its tasks, and on its shelf what the service asks of it. One that is ruled out is dimmed. */
export function nodeOf(row: HostRow, situation: Situation, swarm: SwarmPlacement, scene: Scene, w: Words): HostPicture {
  const { service, pending, candidates, decision, step } = situation;
  const workloads = workloadsOn(row, ({ id, owner }) => ({
    isDimmed: owner !== service.name,
    tone: step === 3 && id === decision!.taskId ? 'accent' : undefined,
  }));
  const candidate = candidates.find((each) => each.row === row);
  if (!candidate) return { tiers: [[workloads]] };
  const { checks, passes } = candidate;
  const relevant = relevantChecks(candidates, w);
  // A node that is ruled out always shows a reason.
  const reason = relevant.find((i) => !checks[i]!.isMet) ?? relevant[0];
  const unplaced = step !== undefined && step < 3 ? decision?.taskId : undefined;
  const reservations = (swarm.reservations[row.node!.id] ?? []).filter(({ taskId }) => taskId !== unplaced);
  const isAsked = pending.length > 0 || unplaced !== undefined;
  const findings = relevant
    .toSorted((a, b) => a - b)
    .flatMap((i): Shape[] => {
      const check = checks[i]!;
      // A node that can't take another task is only a problem while one is waiting.
      const tone = !check.isMet && pending.length > 0 ? 'bad' : undefined;
      const shape =
        check.is === 'memory' || check.is === 'cpus'
          ? gaugeOf(check as Resource, reservations, isAsked, scene)
          : shapeOf(check, tone, scene.colourOf(service.id), w);
      return shape ? [{ ...shape, label: findingOf(check, w), isOptional: i !== reason }] : [];
    });
  return {
    tiers: [[workloads]],
    shelf: [...findings, ...countsOf(candidate, situation, w)],
    isDimmed: !passes && !isAsked && row.workloads.every(({ owner }) => owner !== service.name),
  };
}

/** A requirement as a node meets it or not. Its availability is in its header already. */
function shapeOf(check: Check, tone: 'bad' | undefined, colour: number, w: Words): Shape | undefined {
  const { isMet } = check;
  const tag = (icon: IconName, text: string): Shape => ({
    is: 'tag',
    icon: tone ? 'cross' : icon,
    text,
    tone: tone ?? (isMet ? 'accent' : undefined),
  });
  switch (check.is) {
    case 'available':
      return undefined;
    case 'constraint':
      // A key that Docker doesn't know mustn't look like a label that is missing.
      if (check.actual === undefined) return tag('label', `${code(check.key)}?`);
      return check.actual
        ? tag('label', code(`${shortKey(check.key)}=${check.actual}`))
        : ({ ...tag('label', `${shortKey(check.key)}=`), isDashed: true } as Shape);
    case 'max-replicas': {
      const places = Array.from({ length: Math.min(check.most, mostPlaces) }, (_, i): Shape => ({
        is: 'hex',
        symbol: { colour, look: i < check.count ? 'new' : 'pending' },
      }));
      return {
        is: 'row',
        shapes: [...places, { is: 'text', text: `${check.count}/${check.most}`, tone, isBold: true }],
      };
    }
    case 'ports':
      return { ...tag('port', portsOf(check)), isDashed: isMet } as Shape;
    case 'device':
      return tag('chip', `${code(check.kind)} ${check.free}/${check.total}`);
    case 'platform':
      return tag('chip', code(check.actual));
    default:
      return tag('tools', findingOf(check, w));
  }
}

/** All that a node has of a resource, filled with what each service has reserved, and with what a task is asking for. */
function gaugeOf(check: Resource, reservations: readonly Reservation[], isAsked: boolean, { colourOf }: Scene): Shape {
  const { is, total, wanted, isMet } = check;
  const amountFor = (n: number): Amount => ({ share: n / total, text: amountOf(is, n) });
  const amounts = [...new Set(reservations.map(({ serviceId }) => serviceId))].flatMap((id) => {
    const sum = reservations.reduce((all, each) => all + (each.serviceId === id ? each[is] : 0), 0);
    return sum > 0 ? { ...amountFor(sum), colour: colourOf(id) } : [];
  });
  return {
    is: 'gauge',
    capacity: amountOf(is, total),
    amounts,
    request: isAsked ? { ...amountFor(wanted), tone: isMet ? 'accent' : 'bad' } : undefined,
  };
}

/** While the scheduler compares the nodes, the numbers that it goes by. */
function countsOf({ passes, own, all }: Candidate, { service, decision, step }: Situation, w: Words): Shape[] {
  if (step !== 2 || !passes) return [];
  const label = fill(own === 0 ? w.tasks.none : w.tasks.some, { n: own, service: code(service.name) });
  const total = decision!.criterion === 'least-busy' ? fill(w.inAll, { n: all }) : undefined;
  return [{ is: 'tag', icon: 'map', text: `${code(service.name)} ×${own}`, note: total, label, tone: 'accent' }];
}
