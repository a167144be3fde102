import type { ArchitectureDetails } from '../../../../lab/details/architecture.ts';
import type { ServiceView } from '../../../../lab/index.ts';
import { fill } from '../../../words/index.ts';
import { architectureDiagramWords } from '../../../words/sections/architecture-diagram.ts';
import { listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { Link, Shape } from '../../map/model/picture.ts';
import { isUp } from '../../map/model/workloads.ts';
import { mountsOf, referencesOf } from '../data/owners.ts';
import type { Diagram, Scene } from '../diagram.ts';
import { nothingInFocus } from '../focus.ts';
import { stackOf } from '../stack/standing.ts';
import { workloadPicture } from '../workload.ts';
import { graphOf, type Graph, type OutsideCall } from './graph.ts';
import { layersOf, mostLayers } from './layers.ts';
import { placesOf, serviceName, wantedOf } from '../spec.ts';

type Words = (typeof architectureDiagramWords)['en'];

/** A name as the stack file has it. */
type Shorten = (name: string) => string;

/** The services rather than the hosts: where visitors come in, who calls whom, and what each one keeps. */
export const draw: Diagram<ArchitectureDetails> = (scene) => {
  const { details, focus, locale } = scene;
  const w = architectureDiagramWords[locale];
  if (!details) return workloadPicture(scene, w.says.neutral);
  const graph = graphOf(scene, details);
  const { services, edges, outside } = graph;
  if (services.length === 0) return workloadPicture(scene, focus.length > 0 ? nothingInFocus(scene) : w.says.nothing);
  const stacks = new Set(services.flatMap((each) => stackOf(each) ?? []));
  const prefix = stacks.size === 1 ? `${[...stacks][0]!}_` : undefined;
  const short: Shorten = (name) => code(prefix && name.startsWith(prefix) ? name.slice(prefix.length) : name);
  const links = [
    ...edges.map((each) => linkOf(each, each.to.id, each.network && short(each.network))),
    ...outside.map((each) => linkOf(each, anchorOf(each.to))),
  ];
  const containers = [...new Map(outside.map(({ to }) => [anchorOf(to), containerBox(to)])).values()];
  const withPorts = (service: ServiceView): Shape => {
    const box = boxOf(service, short, scene);
    return service.ports.length > 0 ? { is: 'row', shapes: [portsOf(service, w), box] } : box;
  };
  const layers = layersOf(graph);
  const columns = layers.map((layer) => layer.map(withPorts));
  if (containers.length > 0) columns.push([...(columns.splice(mostLayers - 1)[0] ?? []), ...containers]);
  const weakest = weakestOf(layers.flat(), scene);
  const troubled = edges.findLast(({ isFailed }) => isFailed)?.to ?? weakest;
  return {
    columns: columns.map((shapes) => [{ is: 'column', shapes }]),
    isGraph: true,
    links,
    sentence: sentenceOf(graph, weakest, short, scene),
    question: troubled && { question: { about: 'service', id: troubled.id }, name: troubled.name },
  };
};

function linkOf({ from, isFailed, at }: Omit<OutsideCall, 'to'>, to: string, label?: string): Link {
  const link = { from: from.id, to, route: 'side', label } as const;
  return isFailed
    ? { ...link, tone: 'bad', isDashed: true, stops: 'at end' }
    : { ...link, tone: 'accent', isArrow: true, pulse: at };
}

/** No service's ID has a space. */
const anchorOf = ({ host, name }: OutsideCall['to']): string => `${host} ${name}`;

const containerBox = (container: OutsideCall['to']): Shape => ({
  is: 'row',
  id: anchorOf(container),
  tone: 'plain',
  shapes: [
    { is: 'hex', symbol: { colour: undefined } },
    { is: 'text', text: code(container.name) },
    { is: 'text', text: container.host, tone: 'quiet', thing: { kind: 'node', key: container.host } },
  ],
});

/** The manager goes on counting the tasks of a host that has died, until it notices. */
function workingOf({ id, running }: ServiceView, { hosts }: Scene): number {
  const alive = hosts
    .flatMap(({ workloads }) => workloads)
    .filter(({ row, container }) => row?.serviceId === id && isUp(container));
  return Math.min(running, alive.length);
}

const lacksTasks = (service: ServiceView, scene: Scene): boolean =>
  workingOf(service, scene) < service.desired && !service.mode.endsWith('job');

function portsOf(service: ServiceView, w: Words): Shape {
  const numbers = [...new Set(service.ports.flatMap(({ PublishedPort }) => PublishedPort || []))].map(String);
  if (numbers.length === 0) return { is: 'tag', icon: 'visitors', text: w.anyPort };
  const port = listOf(numbers, 2);
  return { is: 'tag', icon: 'visitors', text: code(`:${port}`), label: fill(w.port, { port }), tone: 'accent' };
}

function boxOf(service: ServiceView, short: Shorten, scene: Scene): Shape {
  const { id, name, desired, spec } = service;
  const running = workingOf(service, scene);
  const isShort = lacksTasks(service, scene);
  const belongings: Shape[] = [
    ...referencesOf(spec).map(
      (each) =>
        ({
          is: 'text',
          icon: each.kind === 'secret' ? 'key' : 'file',
          text: short(each.name),
          thing: { kind: each.kind, key: each.name },
        }) as const,
    ),
    ...mountsOf(service).flatMap(({ Type, Source }) =>
      Source
        ? ({
            is: 'text',
            icon: Type === 'bind' ? 'folder' : 'volume',
            text: short(Source),
            thing: Type === 'volume' ? ({ kind: 'volume', key: Source } as const) : undefined,
          } as const)
        : [],
    ),
  ].map((each) => ({ ...each, tone: 'plain' }));
  const count: Shape = { is: 'text', text: `${running}/${desired}`, tone: isShort ? 'warn' : undefined, isBold: true };
  return {
    is: 'column',
    id,
    ...(isShort ? { tone: 'warn' } : { colour: scene.colourOf(id) }),
    shapes: [
      {
        is: 'row',
        shapes: [serviceName(service, short(name)), placesOf(service, wantedOf(service, scene), scene), count],
      },
      ...(belongings.length > 0 ? [{ is: 'row', isOptional: true, shapes: belongings } as const] : []),
    ],
  };
}

/** With more callers, the sentence would be too long to read. */
const mostCallers = 3;

/** Of the services that lack tasks, the first with the fewest left. */
const weakestOf = (services: readonly ServiceView[], scene: Scene): ServiceView | undefined =>
  services.filter((each) => lacksTasks(each, scene)).sort((a, b) => workingOf(a, scene) - workingOf(b, scene))[0];

function sentenceOf(
  { services, edges: between, outside }: Graph,
  weakest: ServiceView | undefined,
  short: Shorten,
  scene: Scene,
): string {
  const w = architectureDiagramWords[scene.locale];
  const edges = [...outside, ...between];
  const failed = edges.findLast(({ isFailed }) => isFailed);
  if (failed)
    return fill('network' in failed && !failed.network ? w.says.apart : w.says.failed, {
      from: short(failed.from.name),
      to: short(failed.to.name),
    });
  if (weakest) {
    const n = workingOf(weakest, scene);
    return fill(n === 0 ? w.says.down : w.says.short, { service: short(weakest.name), n, all: weakest.desired });
  }
  const [only] = services.length === 1 && edges.length === 0 ? services : [];
  if (only) return fill(w.says.only, { service: short(only.name), n: only.running });
  if (edges.length === 0) return w.says.noCalls;
  // In the services' order, so that it doesn't change with every call.
  const calls = services.flatMap((caller) => {
    const called = [
      ...services.filter((each) => between.some(({ from, to }) => from === caller && to === each)),
      ...outside.flatMap(({ from, to }) => (from === caller ? to : [])),
    ];
    const [first = '', second = ''] = called.map(({ name }) => short(name));
    const text = called.length > 2 ? w.callsMany : called.length > 1 ? w.callsTwo : w.calls;
    return called.length > 0 ? fill(text, { from: short(caller.name), first, second, n: called.length }) : [];
  });
  return calls.length > mostCallers
    ? fill(w.says.manyCalls, { n: edges.length })
    : fill(w.says.calls, { calls: calls.join('; ') });
}
