import type { ContainersDetails } from '../../../../lab/details/containers.ts';
import { fill } from '../../../words/index.ts';
import { containersDiagramWords } from '../../../words/sections/containers-diagram.ts';
import { networksDiagramWords } from '../../../words/sections/networks-diagram.ts';
import { replicasDiagramWords } from '../../../words/sections/replicas-diagram.ts';
import { choicesOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { Diagram } from '../diagram.ts';
import { endingOf } from '../networks/story.ts';
import { aboutJourney, ownJourney } from '../own-journey.ts';
import { sentenceWithoutServices } from '../replicas/standalone.ts';
import { workloadPicture } from '../workload.ts';
import { insideOf } from './host.ts';

/** The inside of one host: its images, the containers made from them, and the ports that lead to those. */
export const draw: Diagram<ContainersDetails> = (scene) => {
  const { view, hosts, details, subject, focus, command, locale } = scene;
  const row =
    hosts.find(({ name }) => name === subject) ??
    hosts.find(({ workloads }) => workloads.some(({ owner }) => focus.includes(owner))) ??
    hosts.find(({ name }) => name === command?.host) ??
    hosts[0]!;
  const listing = sentenceWithoutServices(
    { ...view, swarm: undefined },
    details ? [row] : hosts,
    replicasDiagramWords[locale],
  );
  if (!details) return workloadPicture(scene, listing);
  const own = ownJourney(details.journeys, scene);
  const journey = own?.entry === row.name && own.port > 0 && !own.balancer ? own : undefined;
  const w = containersDiagramWords[locale];
  const pulls = row.host.engine === 'running' ? (details.pulls[row.name] ?? []) : [];
  const [pulled] = pulls;
  const atRest = pulled ? fill(w.pulling, { name: code(pulled) }) : listing;
  const { shapes, links } = insideOf(row, { ...scene, details, journey, pulls, w });
  return {
    above: choicesOf(
      hosts.map(({ name }) => ({ is: 'choice', subject: name, text: code(name), isChosen: name === row.name })),
    ),
    closeUp: row.name,
    hosts: { [row.name]: { tiers: [shapes], crown: 'none' } },
    links,
    sentence: journey ? endingOf(journey, view, networksDiagramWords[locale]).says : atRest,
    question: aboutJourney(journey),
  };
};
