import type { DeploymentDetails, StackDetails } from '../../../../lab/details/stack.ts';
import { fill } from '../../../words/index.ts';
import { stackDiagramWords } from '../../../words/sections/stack-diagram.ts';
import { choicesOf, listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { Link, Shape, Tone } from '../../map/model/picture.ts';
import { imageName } from '../../map/model/services.ts';
import type { Diagram, Scene } from '../diagram.ts';
import { isOn } from '../focus.ts';
import { workloadPicture } from '../workload.ts';
import { chosenDeployment, standingsOf, type Standing } from './standing.ts';
import { keysText, sentenceOf, type Words } from './story.ts';
import { specOf } from '../spec.ts';

/** A stack with more services has no room for their images. */
const mostDetailed = 3;

const line = (text: string, tone?: Tone): Shape => ({ is: 'text', text, tone });
const anchorOf = (column: 'file' | 'service', name: string): string => `${column} ${name}`;

/** A stack's file beside the services and networks that it has become, and where the two differ. */
export const draw: Diagram<StackDetails> = (scene) => {
  const { details, locale } = scene;
  const w = stackDiagramWords[locale];
  const deployment = details && chosenDeployment(details, scene);
  if (!deployment) return workloadPicture(scene, details ? w.says.nothing : w.says.neutral);
  const { stack, files } = deployment;
  const standings = standingsOf(deployment, scene);
  const isDetailed = standings.length <= mostDetailed;
  const isCompared = standings.some(({ is }) => is === 'changed' || is === 'created');
  const links = standings.flatMap(({ name, entry, service, is }): Link[] => {
    const link = { from: anchorOf('file', name), to: anchorOf('service', name), route: 'side', isArrow: true } as const;
    return entry && service
      ? [{ ...link, isDashed: is === 'drifted', tone: is === 'drifted' ? 'warn' : undefined }]
      : [];
  });
  const file: Shape = {
    is: 'text',
    icon: 'file',
    text: listOf(files.map(code), 1),
    label: fill(w.file, { files: listOf(files.map(code), 1) }),
  };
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
      [file, { is: 'column', shapes: standings.map((each) => entryOf(each, stack, isDetailed, w)) }],
      [
        { is: 'text', icon: 'layers', text: code(stack), label: fill(w.services, { stack: code(stack) }) },
        { is: 'column', shapes: standings.map((each) => serviceOf(each, { isDetailed, isCompared }, scene, w)) },
      ],
    ],
    below: complaintsOf(deployment, w),
    links,
    sentence: sentenceOf(deployment, standings, w),
  };
};

/** A service's lines in the file. One that the file has lost leaves a gap. */
function entryOf({ name, entry, is, isNews }: Standing, stack: string, isDetailed: boolean, w: Words): Shape {
  const title = line(code(`${name.slice(stack.length + 1)}:`));
  if (!entry) return { is: 'column', isDashed: true, isDimmed: true, label: w.standings.unlisted, shapes: [title] };
  const changes = (isNews && is !== 'drifted' ? entry.changes : []).slice(0, isDetailed ? 3 : 1);
  const isChanged = (key: string): boolean => changes.some((each) => each.key.endsWith(key));
  const shapes: Shape[] = [
    title,
    ...(isDetailed && !isChanged('image')
      ? [{ is: 'text', text: `image: ${imageName(entry.image)}`, tone: 'quiet', isOptional: true } as const]
      : []),
    ...(entry.replicas === undefined || isChanged('replicas') ? [] : [line(`replicas: ${entry.replicas}`, 'quiet')]),
    ...changes.map(({ key, to }): Shape => ({
      is: 'text',
      text: `${key.replace(/^deploy\./, '')}: ${to}`,
      tone: 'accent',
      isBold: true,
    })),
  ];
  return { is: 'column', id: anchorOf('file', name), tone: 'plain', shapes };
}

/** A service with its networks, and what the deployment did to it. One that has been removed leaves a gap. */
function serviceOf(
  { name, is, entry, service }: Standing,
  { isDetailed, isCompared }: Record<'isDetailed' | 'isCompared', boolean>,
  scene: Scene,
  w: Words,
): Shape {
  if (!service)
    return { is: 'column', isDashed: true, isDimmed: true, label: w.standings.removed, shapes: [line(code(name))] };
  const networks = Object.values(scene.view.swarm!.networks)
    .filter((network) => isOn(service, network))
    .map(({ name: key }): Shape => ({
      is: 'tag',
      icon: 'network',
      text: key,
      thing: { kind: 'network', key },
      isOptional: !isDetailed,
    }));
  const keys = keysText(entry?.drift ?? []);
  const label = is === 'matching' ? undefined : fill(w.standings[is], { keys });
  const change = entry?.changes.find(({ from }) => from !== undefined);
  const marks: Partial<Record<Standing['is'], Shape>> = {
    changed: { is: 'tag', icon: 'reset', text: change ? `${change.from} → ${change.to}` : w.newTasks, tone: 'accent' },
    drifted: { is: 'tag', text: `≠ ${keys}`, tone: 'warn' },
  };
  const spec = specOf(service, scene, [...networks, ...(marks[is] ? [marks[is]] : [])]);
  return {
    ...spec,
    id: anchorOf('service', name),
    label: label ?? spec.label,
    isDimmed: is === 'untouched' && isCompared,
  };
}

/** The keys that the latest attempt objected to. */
function complaintsOf({ ignored, refused }: DeploymentDetails, w: Words): Shape[] {
  const tag = (text: string, keys: readonly string[], tone: Tone): Shape[] =>
    keys.length > 0
      ? [
          {
            is: 'tag',
            icon: tone === 'bad' ? 'cross' : 'minus',
            tone,
            text: keysText(keys),
            label: fill(text, { keys: keysText(keys) }),
          },
        ]
      : [];
  const shapes = [...tag(w.refused, refused, 'bad'), ...tag(w.ignored, ignored, 'warn')];
  return shapes.length > 0 ? [{ is: 'row', shapes }] : [];
}
