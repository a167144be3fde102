import type { DataDetails } from '../../../../lab/details/data.ts';
import { fill } from '../../../words/index.ts';
import { dataDiagramWords } from '../../../words/sections.ts';
import { choicesOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { Link, Picture, Shape } from '../../map/model/picture.ts';
import { separateSwarms } from '../../map/model/plain-picture.ts';
import type { Diagram, Scene } from '../diagram.ts';
import { workloadPicture } from '../workload.ts';
import { storedOn, tail } from './disk.ts';
import { hostOf, type Plan } from './host.ts';
import {
  chosenOf,
  isSame,
  mountsOf,
  ownersOf,
  referencesOf,
  type DataScene,
  type Owner,
  type Reference,
  type Words,
} from './owners.ts';
import { deliveriesOf, eventOf, sentenceOf } from './story.ts';

/** No host's name has a space. */
const store = 'the store';

/** Volumes that stay on their hosts, and secrets and configs that follow a task. */
export const draw: Diagram<DataDetails> = (scene) => {
  const { details, locale } = scene;
  const w = dataDiagramWords[locale];
  return details ? pictureOf({ ...scene, details }, w) : workloadPicture(scene, w.says.neutral);
};

function pictureOf(scene: DataScene, w: Words): Picture {
  const { hosts, step, t } = scene;
  const owners = ownersOf(scene);
  const owner = chosenOf(owners, scene);
  const stored = hosts.flatMap((row) => storedOn(row, owner, scene));
  const deliveries = deliveriesOf(owner, scene);
  const kept = keptIn(scene);
  const usesFiles = owner !== undefined && owner.references.length + deliveries.length > 0;
  // One that nothing uses yet has only the store to be seen in.
  const hasStore = usesFiles || (mountsOf(owner?.service).length === 0 && kept.length > 0);
  const hasDisks = !hasStore || mountsOf(owner?.service).length > 0 || (!usesFiles && stored.length > 0);
  const isPlayed = (createdAt: number): boolean => step !== undefined && createdAt === deliveries[0]?.task.createdAt;
  const arrived = deliveries.filter(({ task }) => !isPlayed(task.createdAt) || step === 3);
  const isNarrow = hosts.length > 3;
  const isCrowded = hasDisks && (isNarrow || owners.length > 1);
  const plan: Plan = { scene, owner, stored, deliveries: arrived, hasStore, hasDisks, isNarrow, isCrowded, w };
  const drawn = hosts.map((row) => ({ name: row.name, ...hostOf(row, plan) }));
  const sent = hosts.flatMap(({ name }): Link[] => {
    const newest = deliveries.find(({ host }) => host === name);
    if (!newest) return [];
    return [
      { from: store, to: name, tone: 'accent', isArrow: true, step: isPlayed(newest.task.createdAt) ? 2 : undefined },
    ];
  });
  return {
    above: [
      ...separateSwarms(hosts, t),
      ...ownerChoices(owners, owner, scene, w),
      ...(hasStore ? [storeOf(kept, owner, scene, w)] : []),
    ],
    hosts: Object.fromEntries(drawn.map(({ name, tiers }) => [name, { tiers, isTerse: true }])),
    tiers: hasDisks ? [{}, {}] : [{}],
    links: [...sent, ...drawn.flatMap(({ links }) => links)],
    hasLinksAbove: hasStore,
    sentence: sentenceOf(owner, stored, scene, w),
    question: owner?.service && { question: { about: 'service', id: owner.service.id }, name: owner.subject },
    // Once a disk is lost, the picture is about what was on it.
    event: scene.view.drill?.lostDisks ? undefined : eventOf(deliveries, w),
  };
}

const ownerChoices = (owners: readonly Owner[], chosen: Owner | undefined, { colourOf }: Scene, w: Words): Shape[] =>
  choicesOf(
    owners.map((owner) => ({
      is: 'choice',
      subject: owner.subject,
      isChosen: owner === chosen,
      ...(owner.service ? { text: code(owner.subject), colour: colourOf(owner.service.id) } : { text: w.standalone }),
    })),
  );

const keptIn = ({ view: { swarm } }: Scene): Reference[] => [
  ...Object.values(swarm?.secrets ?? {}).map(({ name }) => ({ kind: 'secret', name }) as const),
  ...Object.values(swarm?.configs ?? {}).map(({ name }) => ({ kind: 'config', name }) as const),
];

/** The managers' secrets and configs: the owner's, then those that nothing uses, then the rest. */
function storeOf(kept: readonly Reference[], owner: Owner | undefined, { view, details }: DataScene, w: Words): Shape {
  const used = [
    ...Object.values(view.swarm?.services ?? {}).flatMap(({ spec }) => referencesOf(spec)),
    // During an update, old tasks still have what the service no longer names.
    ...Object.values(details).flatMap(({ files }) => files),
  ];
  const rank = (each: Reference): number =>
    owner?.references.some((other) => isSame(each, other)) ? 0 : used.some((other) => isSame(each, other)) ? 2 : 1;
  const tags = kept
    .toSorted((a, b) => rank(a) - rank(b))
    .map((each) => {
      const text = fill(w.kept[each.kind], { name: code(tail(each.name, 24)) });
      return {
        is: 'tag',
        icon: each.kind === 'secret' ? 'key' : 'file',
        text: rank(each) === 1 ? fill(w.kept.unused, { text }) : text,
        tone: rank(each) === 0 ? 'accent' : undefined,
        isDashed: rank(each) === 1,
      } as const;
    });
  // About 84 letters fit beside the title, and a tag's icon and padding count as five.
  const shown = tags.filter((_, i) => tags.slice(0, i + 1).reduce((sum, { text }) => sum + text.length + 3, 0) <= 84);
  const more: Shape[] = tags.length > shown.length ? [{ is: 'text', text: `+${tags.length - shown.length}` }] : [];
  return {
    is: 'row',
    id: store,
    tone: 'accent',
    shapes: [{ is: 'text', text: w.store, isBold: true }, ...shown, ...more],
  };
}
