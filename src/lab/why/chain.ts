import { lastChangeIn, requestOf, serviceOf } from './bearings.ts';
import type { Cause } from './cause.ts';
import type { Past } from './past.ts';
import { inquire } from './questions.ts';
import { whyNoLeader } from './causes/quorum.ts';
import { whyRequestsFailed } from './causes/requests.ts';
import { whyEnded } from './causes/tasks.ts';
import type { Chain, DecisionTable, WhyQuestion, Role } from './types.ts';

/** How many leads in a row are followed. Two services that crash for want of each other would have no end of them. */
const maxLeads = 3;
const maxBlamed = 32;
const roles: readonly Role[] = ['cause', 'suspect', 'context'];

/** Follows the leads in a tree, and passes its roles and requests down. */
function expand(past: Past, cause: Cause, inherited: Role, leadsLeft: number): Cause {
  const { lead, call } = cause;
  const role = roles.findLast((each) => each === inherited || each === cause.role)!;
  let { causes } = cause;
  if (lead && leadsLeft > 0) {
    const then = past.at(lead.moment);
    causes =
      'endOf' in lead ? [whyEnded(then, then.known('task', lead.endOf)!)] : whyRequestsFailed(then, lead.requestsOf);
  }
  return {
    ...cause,
    role,
    causes: causes.map((each) => expand(past, { call, ...each }, role, leadsLeft - (lead ? 1 : 0))),
  };
}

/** The events of a tree, each after its causes. */
const eventsIn = (cause: Cause): Cause[] => [...cause.causes.flatMap(eventsIn), ...(cause.event ? [cause] : [])];

function mainLineOf(cause: Cause): Cause[] {
  if (cause.role === 'context') return [];
  const rest = cause.causes.map(mainLineOf).find((line) => line.length > 0) ?? [];
  return cause.event ? [cause, ...rest] : rest;
}

/** The root of the second branch, where the main line last passes causes of equal weight. */
function secondRootOf({ causes, isAny, event }: Cause): Cause | undefined {
  const [first, second] = causes.filter((each) => mainLineOf(each).length > 0);
  const line = second && (isAny || event?.kind === 'raft.no-quorum') ? mainLineOf(second) : [];
  return (first && secondRootOf(first)) ?? line.findLast((each) => !/^input\.(typed|command)/.test(each.event!.kind));
}

/** Where suggested commands can run, and what they can refer to. */
function reachOf(past: Past): Pick<Chain, 'manager' | 'isLeaderless' | 'gone'> {
  const machines = [...past.machines.values()];
  const manager = machines.find(
    ({ engine: { member } }) => member.isManager && whyNoLeader(past, member.nodeId).length === 0,
  );
  const services = new Set(past.list('service').map(({ spec }) => spec.Name));
  return {
    manager: (manager ?? machines[0]!).host.name,
    isLeaderless: !manager,
    gone: [
      ...machines.flatMap(({ host }) => (host.powered ? [] : host.name)),
      ...past.allKnown('service').flatMap(({ spec }) => (services.has(spec.Name) ? [] : spec.Name)),
      ...past.allKnown('node').flatMap(({ id }) => (past.get('node', id) ? [] : id)),
    ],
  };
}

/** The sets of inputs whose removal would prevent something: the cut sets of a fault tree. */
function cutSetsOf({ event, causes, isAny, role }: Cause): number[][] {
  if (role !== 'cause') return [];
  if (event?.input !== undefined) return [[event.input]];
  const each = causes.map(cutSetsOf);
  const sets = isAny
    ? each.reduce((all, next) => all.flatMap((a) => next.map((b) => [...new Set([...a, ...b])])).slice(0, maxBlamed))
    : each.flat();
  return sets
    .sort((a, b) => a.length - b.length)
    .filter((set, n) => !sets.slice(0, n).some((smaller) => smaller.every((seq) => set.includes(seq))));
}

const keyOf = ({ event }: Cause): string =>
  `${event!.order} ${event!.kind} ${JSON.stringify(event!.facts['host'] ?? event!.facts['service'])} ${JSON.stringify(event!.facts['port'])}`;

/** Several branches can each quote another setting of the same change. */
const settingsIn = (causes: readonly Cause[]): string =>
  [...new Set(causes.flatMap(({ event }) => event!.quote?.split('\n') ?? []))].filter(Boolean).join('\n');

/** Answers a question from a recording. */
export function chainFor(past: Past, asked: WhyQuestion): Chain {
  const { question, cause } = inquire(past, asked) ?? {
    question: { kind: 'unknown', facts: {} },
    cause: past.event('unknown.subject', {}),
  };
  const tree = expand(past, cause, 'cause', maxLeads);
  const mainLine = mainLineOf(tree);
  const all = eventsIn(tree);
  // An event that several branches share is shown once, as the most important of them has it.
  const best = [...mainLine, ...roles.flatMap((role) => all.filter((each) => each.role === role))];
  const byKey = new Map(best.toReversed().map((each) => [keyOf(each), each]));
  const keys = [...new Set(all.sort((a, b) => a.event!.order - b.event!.order).map(keyOf))];
  const table: DecisionTable | undefined = (
    mainLine.findLast((each) => each.table) ?? all.findLast((each) => each.table)
  )?.table;
  const secondRoot = secondRootOf(tree);
  return {
    question,
    events: keys.map((key) => {
      const { event, role, call } = byKey.get(key)!;
      const { order: _order, host, quote: own, ...rest } = event!;
      const quote = /^service\.(created|changed)/.test(rest.kind)
        ? settingsIn(all.filter((each) => keyOf(each) === key))
        : own;
      const [service, request] = [serviceOf(past, rest), call && requestOf(past, call)];
      return {
        ...rest,
        role: role!,
        ...(host && past.machines.has(host) && { host }),
        ...(quote && { quote }),
        ...(service && { service }),
        ...(request && { request }),
      };
    }),
    mainLine: mainLine.map((each) => keys.indexOf(keyOf(each))),
    secondRoot: secondRoot && keys.indexOf(keyOf(secondRoot)),
    table,
    blamed: cutSetsOf(tree),
    askedAt: past.moment.at,
    changedAt: lastChangeIn(past),
    ...reachOf(past),
  };
}
