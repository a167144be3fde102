import type { Backend, ProxyDecision, ProxyDetails } from '../../../../lab/details/routes.ts';
import type { Party } from '../../../../lab/journeys/journey.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { Link, Shape, Tone } from '../../map/model/picture.ts';
import type { Scene } from '../diagram.ts';
import { virtualAt } from '../networks/virtual-ips.ts';
import type { Route, Selection } from './selection.ts';
import { isEncrypted, isRedirect, isUndelivered, troubleOf } from './story.ts';
import type { Words } from './words.ts';
import { thingOf } from '../../map/model/workloads.ts';

/** What the columns are drawn from. */
export interface Routing extends Selection {
  readonly proxy: ProxyDetails;
  /** The learner's own request, and whether its event has got to its end. */
  readonly own: ProxyDecision | undefined;
  readonly isOver: boolean;
  /** What stopped the proxy's request for it. */
  readonly obstacle: string | undefined;
  readonly scene: Scene;
  readonly w: Words;
}

const line = (text: string, tone?: Tone): Shape => ({ is: 'text', text, tone });
const longLine = (text: string, tone?: Tone): Shape => ({ is: 'text', text, tone, isLong: true });
/** The place for something that isn't there yet. */
const gap = (label: string): Shape => ({ is: 'column', isDashed: true, label, shapes: [line('\u2003\u2003\u2003')] });

const idOfRequest = ({ asked }: ProxyDecision): string => `asked ${asked}`;
const idOfRule = (id: string | undefined): string => (id === undefined ? 'no rule' : `rule ${id}`);
const idOfBackend = (rule: string, server: string): string => `backend ${rule} ${server}`;

/** A container's symbol and name, with a few words after it. */
const partyRow = ({ id, name, serviceId }: Party, note: string | undefined, { hosts, colourOf }: Scene): Shape => {
  const workload = hosts.flatMap(({ workloads }) => workloads).find(({ container }) => container?.id === id);
  const symbol = { colour: serviceId ? colourOf(serviceId) : undefined, label: workload?.label ?? '' };
  return {
    is: 'row',
    shapes: [
      { is: 'hex', symbol, thing: workload && thingOf(workload) },
      line(code(name)),
      ...(note ? [line(note, 'quiet')] : []),
    ],
  };
};

function requestOf(decision: ProxyDecision, { own, isOver, w }: Routing): Shape {
  const { asked, status } = decision;
  const isPending = decision === own && !isOver;
  const label = isPending ? w.yours : fill(decision === own ? w.youGot : w.got, { status });
  const shapes = [
    longLine(code(asked)),
    line(isPending ? '…' : `HTTP ${status}`, isPending ? 'quiet' : status < 400 ? 'good' : 'bad'),
  ];
  return { is: 'column', id: idOfRequest(decision), tone: decision === own ? 'accent' : 'plain', label, shapes };
}

function ruleOf({ rule, isOptional }: Route, { own, decisions, w }: Routing): Shape {
  const { id, match, destination, servers, error } = rule;
  const port = servers?.[0]?.split(':')[1];
  const template =
    destination === undefined
      ? decisions.some((each) => each.rule === id && isRedirect(each))
        ? w.redirects
        : w.answersItself
      : servers?.length === 0
        ? w.noServers
        : port
          ? w.sendsToPort
          : w.sendsTo;
  const note =
    error === undefined
      ? line(fill(template, { name: code(destination?.replace(/:\d+$/, '') ?? ''), port: port ?? '' }), 'quiet')
      : longLine(error, 'bad');
  const tone = error !== undefined ? 'bad' : id === own?.rule ? 'accent' : 'plain';
  return {
    is: 'column',
    id: idOfRule(id),
    tone,
    isDashed: error !== undefined,
    isOptional,
    shapes: [longLine(code(match)), note],
  };
}

function proxyOf(routing: Routing): Shape {
  const { proxy, routes, decisions, scene, w } = routing;
  const [problem, ...more] = proxy.problems;
  const unmatched = decisions.findLast(({ rule }) => rule === undefined);
  const shapes: Shape[] = [
    { ...partyRow(proxy.party, proxy.party.host, scene), label: fill(w.rules, { host: proxy.party.host }) },
    ...routes.map((route) => ruleOf(route, routing)),
  ];
  const n = routes.filter(({ isOptional }) => isOptional).length;
  if (n > 0) shapes.push({ ...line(fill(w.moreRules, { n }), 'quiet'), counts: 'optional' });
  if (problem !== undefined)
    shapes.push({
      is: 'text',
      icon: 'faults',
      text: problem + (more.length > 0 ? ` +${more.length}` : ''),
      tone: 'bad',
      isLong: true,
    });
  else if (routes.length === 0) shapes.push(gap(w.noRules));
  if (unmatched)
    shapes.push({
      is: 'column',
      id: idOfRule(undefined),
      tone: 'bad',
      isDashed: true,
      label: fill(w.unmatched, { status: unmatched.status }),
      shapes: [line(`* → ${unmatched.status}`, 'bad')],
    });
  return { is: 'column', tone: 'quiet', shapes };
}

function backendOf(
  backend: Backend,
  { rule, backends, mainBackend, isOptional }: Route,
  { own, decisions, isOver, obstacle, scene, w }: Routing,
): Shape {
  const { server, parties } = backend;
  // A virtual IP stays when its last task has gone.
  const idle = backend.trouble === 'gone' ? virtualAt(server.split(':')[0], scene.view)?.[0].name : undefined;
  const virtual = backend.virtual ?? idle;
  const [first] = parties;
  const isChosen = own?.rule === rule.id && own.server === server && isOver;
  const trouble =
    (idle ? w.troubles.idle : troubleOf(backend, w)) ??
    (isChosen && isUndelivered(own) ? (obstacle ?? w.troubles.silent) : undefined);
  const isSpare = backend !== mainBackend;
  const more: Shape[] =
    isSpare || backends.length === 1 ? [] : [{ ...line(fill(w.more, { n: backends.length - 1 })), counts: 'spare' }];
  const name = first && !virtual ? partyRow(first, undefined, scene) : line(code(virtual ?? server));
  const where = virtual ? fill(w.virtual, { n: parties.length }) : first?.host;
  const note = trouble ?? where;
  const alarm = decisions.some((each) => each.server === server) ? 'bad' : 'warn';
  const tone = trouble ? alarm : isChosen ? 'good' : 'plain';
  return {
    is: 'column',
    id: idOfBackend(rule.id, server),
    tone,
    isSpare,
    isOptional,
    shapes: [name, ...(note ? [line(note, trouble ? alarm : 'quiet')] : []), ...more],
  };
}

/** The requests, the proxy with its rules, and where those lead. */
export function columnsOf(routing: Routing): Shape[][] {
  const { routes, decisions, w } = routing;
  const requests = decisions.map((decision) => requestOf(decision, routing));
  const backends = routes.flatMap((route) => route.backends.map((backend) => backendOf(backend, route, routing)));
  const column = (heading: string, shapes: readonly Shape[], none: string): Shape[] => [
    line(heading, 'quiet'),
    { is: 'column', shapes: shapes.length > 0 ? shapes : [gap(none)] },
  ];
  return [column(w.requests, requests, w.noRequests), [proxyOf(routing)], column(w.backends, backends, w.noBackends)];
}

/** From each request to its rule, and from each rule to its backends. Other clients' requests are pulses. */
export function linksOf({ routes, decisions, own, isOver }: Routing): Link[] {
  const incoming = decisions.map((decision): Link => ({
    from: idOfRequest(decision),
    to: idOfRule(decision.rule),
    stops: decision.rule === undefined && (isOver || decision !== own) ? 'at end' : undefined,
    ...(decision === own
      ? { step: 1, tone: 'accent', label: isEncrypted(own) ? 'TLS' : undefined }
      : { pulse: decision.at }),
  }));
  const outgoing = routes.flatMap(({ rule, backends }) =>
    backends.map(({ server, trouble }): Link => {
      const ends = { from: idOfRule(rule.id), to: idOfBackend(rule.id, server) };
      const used = decisions.filter((each) => each.rule === rule.id && each.server === server);
      const latest = used.find((each) => each === own) ?? used.sort((a, b) => a.at - b.at).at(-1);
      if (!latest) return { ...ends, isDashed: trouble !== undefined || rule.error !== undefined };
      const stops = isUndelivered(latest) && (isOver || latest !== own) ? 'at end' : undefined;
      return {
        ...ends,
        stops,
        ...(latest === own
          ? { step: 2, tone: 'accent', label: isEncrypted(own) ? 'HTTP' : undefined }
          : { pulse: latest.at }),
      };
    }),
  );
  return [...incoming, ...outgoing].map((link) => ({ ...link, route: 'side', isArrow: true, isLabelAtStart: true }));
}
