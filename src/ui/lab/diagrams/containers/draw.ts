import type { ContainersDetails } from '../../../../lab/details/containers.ts';
import { containersDiagramWords, networksDiagramWords, replicasDiagramWords } from '../../../words/sections.ts';
import type { Diagram } from '../diagram.ts';
import { endingOf } from '../networks/story.ts';
import { aboutJourney, ownJourney } from '../own-journey.ts';
import { sentenceWithoutServices } from '../replicas/standalone.ts';
import { workloadPicture } from '../workload.ts';
import { insideOf } from './host.ts';

/** The inside of each host: its images, the containers made from them, and the ports that lead to those. */
export const draw: Diagram<ContainersDetails> = (scene) => {
  const { view, hosts, details, locale } = scene;
  const listing = sentenceWithoutServices({ ...view, swarm: undefined }, hosts, replicasDiagramWords[locale]);
  if (!details) return workloadPicture(scene, listing);
  const own = ownJourney(details.journeys, scene);
  const journey = own?.entry && own.port > 0 ? own : undefined;
  const drawn = hosts.map((row) => ({
    name: row.name,
    ...insideOf(row, { ...scene, details, journey, w: containersDiagramWords[locale] }),
  }));
  return {
    hosts: Object.fromEntries(
      drawn.map(({ name, shapes }) => [name, { tiers: [shapes], isTerse: true, crown: 'none' }]),
    ),
    links: drawn.flatMap(({ links }) => links),
    sentence: journey ? endingOf(journey, view, networksDiagramWords[locale]).says : listing,
    question: aboutJourney(journey),
  };
};
