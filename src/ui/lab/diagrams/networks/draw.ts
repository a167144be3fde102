import type { NetworksDetails } from '../../../../lab/details/networks.ts';
import type { Journey } from '../../../../lab/journeys/journey.ts';
import { fill } from '../../../words/index.ts';
import { networksDiagramWords } from '../../../words/sections.ts';
import { code } from '../../map/model/code.ts';
import type { Picture } from '../../map/model/picture.ts';
import { plainPicture, separateSwarms } from '../../map/model/plain-picture.ts';
import { neutralPicture, outcomeOf } from '../neutral-picture.ts';
import type { Diagram, Scene } from '../diagram.ts';
import { ownJourney } from '../own-journey.ts';
import { answersOf } from './answers.ts';
import { drawLookup } from './lookup.ts';
import { drawOverlays } from './overlays.ts';
import { drawPath } from './path.ts';
import { drawPorts } from './ports.ts';
import { latestTopic, topicButtons, topicNamed, topicsOf } from './topics.ts';
import type { Words } from './words.ts';

/** Overlays across hosts, published ports, and the way of the learner's latest request or lookup. */
export const draw: Diagram<NetworksDetails> = (scene) => {
  const { view, hosts, details, subject, locale, t } = scene;
  const w = networksDiagramWords[locale];
  if (!details) return withoutJourneys(scene, w);
  const topics = topicsOf(scene);
  const named = topicNamed(subject, topics, view);
  const journey = ownJourney(details.journeys, scene);
  const topic = named ?? latestTopic(topics, scene);
  if (journey && !named) return drawJourney(journey, topic?.name, scene, w);
  if (!topic) return { ...plainPicture(view, hosts, t), sentence: view.swarm ? w.says.nothing : t.noSwarm };

  const picture = topic.is === 'ports' ? drawPorts(topic, scene, w) : drawOverlays(topic, topics, scene, w);
  const choices = topicButtons(topics, topic, journey !== undefined, scene, w);
  return { ...withRoomBelow(picture), above: [...separateSwarms(hosts, t), choices] };
};

/** The last tier takes the height that is left, which a band shouldn't. */
const withRoomBelow = (picture: Picture): Picture =>
  picture.tiers?.at(-1)?.tone ? { ...picture, tiers: [...picture.tiers, {}] } : picture;

/** How the mesh wraps its packets only matters when one of them is lost. */
function wordsFor({ entry, stop }: Journey, w: Words): Words {
  if (entry === undefined || stop) return w;
  const { wire, packed, unpacked, cross } = w.plainTunnel;
  return { ...w, packed, unpacked, bands: { ...w.bands, wire }, steps: { ...w.steps, cross } };
}

/** The overlays are no secret, but what becomes of a request is. */
function withoutJourneys(scene: Scene, w: Words): Picture {
  const neutral = neutralPicture(scene);
  const topics = topicsOf(scene).filter(({ is }) => is === 'network');
  const topic = topicNamed(scene.subject, topics, scene.view) ?? latestTopic(topics, scene);
  if (topic?.is !== 'network') return neutral;
  const picture = withRoomBelow(drawOverlays(topic, topics, scene, w));
  return {
    ...picture,
    above: [topicButtons(topics, topic, false, scene, w)],
    sentence: outcomeOf(scene) ?? picture.sentence,
    question: neutral.question,
  };
}

/** If an app answered with an error because a request of its own failed, that one is drawn. */
function drawJourney(own: Journey, overview: string | undefined, scene: Scene, w: Words): Picture {
  const journey = own.onward ?? own;
  const { kind, client, host, origin, to, port, stop } = journey;
  const isLookup = kind === 'lookup' || stop?.obstacle.is === 'unknown name';
  const picture = isLookup ? drawLookup(journey, scene, w) : drawPath(journey, scene, wordsFor(journey, w));
  const who = client ? code(client.name) : origin === 'browser' ? w.browser : code(host);
  const answers = kind === 'request' ? answersOf(scene, w) : undefined;
  const isFailure = stop !== undefined || (own.status ?? 0) >= 400;
  const usual = answers ? w.headings[isFailure ? 'failedOne' : 'lastOne'] : w.headings[kind];
  const heading = fill(own.onward ? w.headings.onward : usual, {
    who,
    target: code(port === 0 ? to : `${to}:${port}`),
    status: own.status ?? 0,
  });
  const { request } = scene;
  return {
    ...withRoomBelow(picture),
    above: [
      {
        is: 'row',
        spread: true,
        shapes: [
          { is: 'text', text: heading, isBold: true },
          ...(overview === undefined
            ? []
            : [{ is: 'choice', subject: overview, text: w.overview, isChosen: false } as const]),
        ],
      },
    ],
    ...(answers && { below: [answers.row] }),
    ...(answers && !isFailure && { sentence: answers.sentence }),
    question: request?.at === own.at ? { question: { about: 'request', id: request.id } } : undefined,
  };
}
