import type { DeploymentDetails, StackDetails } from '../../../../lab/details/stack.ts';
import type { ServiceView } from '../../../../lab/index.ts';
import { fill } from '../../../words/index.ts';
import { stackDiagramWords } from '../../../words/sections/stack-diagram.ts';
import { choicesOf, listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { Link, Shape, Tone } from '../../map/model/picture.ts';
import { imageName } from '../../map/model/services.ts';
import type { Diagram, Scene } from '../diagram.ts';
import { isOn } from '../focus.ts';
import { workloadPicture } from '../workload.ts';
import { replicasOf } from './replicas.ts';
import { chosenDeployment, standingsOf, type Standing } from './standing.ts';
import { keysText, sentenceOf, type Words } from './story.ts';

/** A stack with more services has no room for their images. */
const mostDetailed = 3;

const tones: Record<Standing['is'], Tone> = {
  created: 'good',
  changed: 'good',
  untouched: 'quiet',
  matching: 'quiet',
  drifted: 'warn',
  unlisted: 'warn',
  removed: 'quiet',
};

const line = (text: string, tone?: Tone): Shape => ({ is: 'text', text, tone });
const anchorOf = (column: 'file' | 'service' | 'network', name: string): string => `${column} ${name}`;

/** A stack's file beside the services and networks that it has become, and where the two differ. */
export const draw: Diagram<StackDetails> = (scene) => {
  const { view, details, locale } = scene;
  const w = stackDiagramWords[locale];
  const deployment = details && chosenDeployment(details, scene);
  if (!deployment) return workloadPicture(scene, details ? w.says.nothing : w.says.neutral);
  const { stack, files } = deployment;
  const standings = standingsOf(deployment, scene);
  const services = standings.flatMap(({ service }) => service ?? []);
  const networks = Object.values(view.swarm?.networks ?? {}).filter((network) =>
    services.some((service) => isOn(service, network)),
  );
  const column = (heading: string, shapes: readonly Shape[]): Shape[] => [
    { is: 'text', text: heading, isBold: true, isLong: true },
    { is: 'column', shapes: shapes.length > 0 ? shapes : [line(w.none, 'quiet')] },
  ];
  const isDetailed = standings.length <= mostDetailed;
  const links = standings.flatMap(({ name, entry, service, is }): Link[] => {
    if (!service) return [];
    const to = anchorOf('service', name);
    const isDrifted = is === 'drifted';
    return [
      ...(entry
        ? [
            {
              from: anchorOf('file', name),
              to,
              isArrow: true,
              isDashed: isDrifted,
              tone: isDrifted ? 'warn' : 'accent',
            } as const,
          ]
        : []),
      ...networks.flatMap((network) =>
        isOn(service, network) ? { from: to, to: anchorOf('network', network.name) } : [],
      ),
    ];
  });
  return {
    above: choicesOf(
      (scene.focus.length > 0 ? [] : details.deployments).map((each) => ({
        is: 'choice',
        subject: each.stack,
        text: code(each.stack),
        isChosen: each === deployment,
      })),
    ),
    columns: [
      column(
        fill(w.file, { files: listOf(files.map(code), 1) }),
        standings.flatMap((each) => entryOf(each, stack, isDetailed, w)),
      ),
      column(
        fill(w.services, { stack: code(stack) }),
        standings.flatMap((each) => (each.service ? serviceOf(each, each.service, isDetailed, scene, w) : [])),
      ),
      column(
        w.networks,
        networks.map(({ name }) => ({ is: 'tag', id: anchorOf('network', name), icon: 'network', text: code(name) })),
      ),
    ],
    below: complaintsOf(deployment, w),
    links: links.map((link) => ({ ...link, route: 'side' })),
    sentence: sentenceOf(deployment, standings, w),
  };
};

function entryOf({ name, entry }: Standing, stack: string, isDetailed: boolean, w: Words): Shape[] {
  if (!entry) return [];
  const { image, replicas } = entry;
  const shapes = [
    line(code(`${name.slice(stack.length + 1)}:`)),
    ...(isDetailed
      ? [{ is: 'text', text: imageName(image), tone: 'quiet', isLong: true, isOptional: true } as const]
      : []),
    ...(replicas === undefined ? [] : [line(fill(w.replicas, { n: replicas }), 'quiet')]),
  ];
  return [{ is: 'column', id: anchorOf('file', name), tone: 'quiet', shapes }];
}

function serviceOf(
  { name, is, entry }: Standing,
  service: ServiceView,
  isDetailed: boolean,
  scene: Scene,
  w: Words,
): Shape {
  const { running, desired, spec } = service;
  const image = imageName(spec.TaskTemplate.ContainerSpec?.Image ?? '');
  const shapes: Shape[] = [
    { is: 'row', shapes: [line(`${code(name)} ${running}/${desired}`)] },
    ...(isDetailed ? [{ is: 'row', shapes: replicasOf(service, scene) } as const] : []),
    ...(isDetailed ? [{ is: 'text', text: image, tone: 'quiet', isLong: true, isOptional: true } as const] : []),
    ...(is === 'matching' || is === 'removed'
      ? []
      : [line(fill(w.standings[is], { keys: keysText(entry?.drift ?? []) }), tones[is])]),
    ...(is === 'changed' ? entry!.changes.slice(0, isDetailed ? 2 : 1) : []).map(({ key, from, to }): Shape => {
      const text = `${code(key.replace(/^deploy\./, ''))}: ${from === undefined ? '' : `${from} → `}${to}`;
      return { is: 'text', text, isBold: true, isLong: true };
    }),
  ];
  return { is: 'column', id: anchorOf('service', name), tone: tones[is], shapes };
}

/** The keys that the latest attempt objected to. */
function complaintsOf({ ignored, refused }: DeploymentDetails, w: Words): Shape[] {
  const tag = (text: string, keys: readonly string[], tone: Tone): Shape[] =>
    keys.length > 0 ? [{ is: 'tag', tone, text: fill(text, { keys: keysText(keys) }) }] : [];
  const shapes = [...tag(w.refused, refused, 'bad'), ...tag(w.ignored, ignored, 'warn')];
  return shapes.length > 0 ? [{ is: 'row', shapes }] : [];
}
