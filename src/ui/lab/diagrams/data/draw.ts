import type { DataDetails } from '../../../../lab/details/data.ts';
import { fill } from '../../../words/index.ts';
import { dataDiagramWords } from '../../../words/sections/data-diagram.ts';
import { choicesOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { Link, Picture, Shape } from '../../map/model/picture.ts';
import { separateSwarms } from '../../map/model/plain-picture.ts';
import type { Diagram, Scene } from '../diagram.ts';
import { isAboutHosts, isFocused } from '../focus.ts';
import { unassignedOf, workloadPicture } from '../workload.ts';
import { storedOn } from './disk.ts';
import { hostOf, mountLinksOf, type Plan } from './host.ts';
import {
  allVariablesOf,
  chosenOf,
  isSame,
  mountsOf,
  focusedOf,
  onlyVariablesOf,
  ownersOf,
  referencesOf,
  type DataScene,
  type Owner,
  type Reference,
  type Words,
  exposesSecret,
} from './owners.ts';
import { spacePicture } from './space.ts';
import { inspectionOf } from './store-commands.ts';
import { deliveriesOf, eventOf, sentenceOf, type Delivery } from './story.ts';
import { setting, specOf, serviceName } from '../spec.ts';
import { shortKey } from '../placement/checks.ts';

/** No host's name has a space. */
const anchorOf = ({ kind, name }: Reference): string => `${kind} ${name}`;

/** Volumes that stay on their hosts, and secrets and configs that follow a task. */
export const draw: Diagram<DataDetails> = (scene) => {
  const { details, locale } = scene;
  const w = dataDiagramWords[locale];
  if (!details) return workloadPicture(scene, w.says.neutral);
  return (isFocused(scene) && isAboutHosts(scene) ? spacePicture : pictureOf)({ ...scene, details }, w);
};

function pictureOf(scene: DataScene, w: Words): Picture {
  const { hosts, step, t } = scene;
  const owners = ownersOf(scene);
  const owner = chosenOf(owners, scene);
  const service = owner?.service;
  const stored = hosts.flatMap((row) => storedOn(row, owner, scene));
  const deliveries = deliveriesOf(owner, scene);
  const kept = keptIn(scene);
  const subjects = isFocused(scene) ? focusedOf(owners, scene) : owner ? [owner] : [];
  const played = deliveries.filter(
    ({ task }) => step !== undefined && task.createdAt === deliveries[0]!.task.createdAt,
  );
  const awaiting = step === 3 ? [] : played.map(({ taskId }) => taskId);
  const specs = new Map([owner, ...subjects].map((each) => [each, variablesOf(each, scene, w)]));
  const plan: Plan = { scene, owner, subjects, stored, awaiting, w };
  const followed = followedOf(
    subjects.flatMap((each) => deliveriesOf(each, scene)),
    scene,
  );
  const links = followed.map((each): Link => {
    const isPlayed = played.some(({ taskId }) => taskId === each.taskId);
    return { from: anchorOf(each), to: each.host, tone: 'accent', isArrow: true, step: isPlayed ? 2 : undefined };
  });
  return {
    above: [
      ...separateSwarms(hosts, t),
      ...ownerChoices(
        owners.filter((each) => !specs.get(each)?.length),
        owner,
        scene,
        w,
      ),
      ...[...specs.values()].flat(),
      ...(kept.length > 0 ? [storeOf(kept, subjects, scene, w)] : []),
    ],
    below: [...inspectionOf(scene, w), ...placementOf(owner, scene, w)],
    hosts: Object.fromEntries(hosts.map((row) => [row.name, hostOf(row, plan)])),
    links: [...links, ...mountLinksOf(plan)],
    hasLinksAbove: kept.length > 0,
    sentence: sentenceOf(owner, stored, scene, w),
    // An update is what gives a service other secrets or mounts.
    question: service && {
      question: { about: service.update ? 'update' : 'service', id: service.id },
      name: service.name,
    },
    // Once a disk is lost, the picture is about what was on it.
    event: scene.view.drill?.lostDisks ? undefined : eventOf(deliveries, w),
  };
}

/** More arrows than these would cross each other. */
const mostArrows = 4;

/** The deliveries that get an arrow, once for each host: those in focus, or all, or else those of the newest file. */
function followedOf(deliveries: readonly Delivery[], { focus }: Scene): Delivery[] {
  const all = [...new Map(deliveries.map((each) => [`${anchorOf(each)} ${each.host}`, each])).values()];
  const named = all.filter(({ name }) => focus.includes(name));
  const wanted = named.length > 0 ? named : all;
  return wanted.length <= mostArrows ? wanted : wanted.filter((each) => isSame(each, wanted[0]!));
}

const ownerChoices = (owners: readonly Owner[], chosen: Owner | undefined, { colourOf }: Scene, w: Words): Shape[] =>
  choicesOf(
    owners.map((owner) => ({
      is: 'choice',
      subject: owner.subject,
      isChosen: owner === chosen,
      ...(owner.service
        ? {
            text: code(owner.subject),
            colour: colourOf(owner.service.id),
            thing: { kind: 'service', key: owner.subject },
          }
        : { text: w.standalone }),
    })),
  );

/** What keeps a service with a mount near its data, and its tasks that have found no node. */
function placementOf(owner: Owner | undefined, scene: Scene, w: Words): Shape[] {
  const constraints =
    mountsOf(owner?.service).length > 0 ? (owner!.service!.spec.TaskTemplate.Placement?.Constraints ?? []) : [];
  const label = fill(w.constraint, {
    service: code(owner?.subject ?? ''),
    constraints: constraints.map(code).join(', '),
  });
  const rules = constraints.slice(0, 2).map((each) => setting('label', code(shortKey(each)), label, 'accent'));
  const waiting = unassignedOf(scene);
  if (rules.length === 0) return waiting;
  const spec = specOf(owner!.service!, scene, rules);
  const others = waiting.filter(({ id }) => id !== spec.id);
  return [{ ...spec, isOptional: others.length === waiting.length }, ...others];
}

const mostVariables = 4;
const longestVariable = 44;

/** Values may be people's own passwords, so they only appear for a service that an author has put in focus. */
function variablesOf(owner: Owner | undefined, scene: Scene, w: Words): Shape[] {
  const { focus } = scene;
  // In a step on a secret, what is left in the variables is half of the point.
  const isCompared = owner?.references.some(({ kind, name }) => kind === 'secret' && focus.includes(name));
  const tags = (isCompared && focus.includes(owner!.subject) ? allVariablesOf(owner) : onlyVariablesOf(owner))
    .slice(0, mostVariables)
    .map((whole): Shape => {
      const line = focus.includes(owner!.subject) ? whole : `${whole.split('=')[0]!}=…`;
      const shown = line.length > longestVariable ? `${line.slice(0, longestVariable - 1)}…` : line;
      const text = code(shown.replace(/[\s`]+/g, ' '));
      return exposesSecret(whole) ? { is: 'tag', icon: 'eye', text, tone: 'warn' } : { is: 'tag', text };
    });
  if (tags.length === 0) return [];
  const { subject, service } = owner!;
  const label = fill(w.spec, { service: code(subject) });
  return [{ is: 'spec', colour: scene.colourOf(service!.id), label, shapes: [serviceName(service!), ...tags] }];
}

const keptIn = ({ view: { swarm } }: Scene): Reference[] => [
  ...Object.values(swarm?.secrets ?? {}).map(({ name }) => ({ kind: 'secret', name }) as const),
  ...Object.values(swarm?.configs ?? {}).map(({ name }) => ({ kind: 'config', name }) as const),
];

/** The managers' secrets and configs. */
function storeOf(
  kept: readonly Reference[],
  subjects: readonly Owner[],
  { view, details, focus }: DataScene,
  w: Words,
): Shape {
  const used = [
    ...Object.values(view.swarm?.services ?? {}).flatMap(({ spec }) => referencesOf(spec)),
    // During an update, old tasks still have what the service no longer names.
    ...Object.values(details).flatMap(({ files }) => files),
  ];
  const tags = kept.map((each): Shape => {
    const isAmong = (references: readonly Reference[]): boolean => references.some((other) => isSame(each, other));
    const isSubject = focus.includes(each.name) || subjects.some(({ references }) => isAmong(references));
    const label = fill(w.kept[each.kind], { name: code(each.name) });
    return {
      is: 'tag',
      id: anchorOf(each),
      icon: each.kind === 'secret' ? 'key' : 'file',
      thing: { kind: each.kind, key: each.name },
      text: code(each.name),
      label: isAmong(used) ? label : fill(w.kept.unused, { text: label }),
      tone: isSubject ? 'accent' : undefined,
      isDimmed: !isSubject && subjects.length > 0,
      isDashed: !isAmong(used),
    };
  });
  return { is: 'row', tone: 'quiet', shapes: [{ is: 'text', icon: 'lock', text: w.store }, ...tags] };
}
