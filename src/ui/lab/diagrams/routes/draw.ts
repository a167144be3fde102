import type { ProxyDecision, ProxyDetails, RoutesDetails } from '../../../../lab/details/routes.ts';
import type { Journey } from '../../../../lab/journeys/journey.ts';
import { fill } from '../../../words/index.ts';
import { networksDiagramWords } from '../../../words/sections/networks-diagram.ts';
import { routesDiagramWords } from '../../../words/sections/routes-diagram.ts';
import { choicesOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { Shape } from '../../map/model/picture.ts';
import type { Diagram, Scene } from '../diagram.ts';
import { eligibleServices, isFocused } from '../focus.ts';
import { endingOf } from '../networks/story.ts';
import { neutralPicture } from '../neutral-picture.ts';
import { aboutJourney, ownJourney } from '../own-journey.ts';
import { columnsOf, linksOf } from './columns.ts';
import { withRelevantProblems } from './problems.ts';
import { ownerOf, select } from './selection.ts';
import { outcomeOf, stepsOf, summaryOf } from './story.ts';
import type { Words } from './words.ts';

/** A reverse proxy's rules, and which request takes which, or none. */
export const draw: Diagram<RoutesDetails> = (given) => {
  const scene = isFocused(given) ? { ...given, subject: eligibleServices(given)[0]?.name ?? given.focus[0] } : given;
  const { view, details, step, locale } = scene;
  const w = routesDiagramWords[locale];
  if (!details) return neutralPicture(scene);
  const journey = ownJourney(details.journeys, scene);
  const proxies = details.proxies.map((each) => withRelevantProblems(each, view));
  const proxy = chosenProxy(proxies, journey, scene);
  if (!proxy) return { ...neutralPicture(scene), sentence: w.says.noProxy };

  const own = journey?.target?.id === proxy.party.id ? journey.decision : undefined;
  const replicas = proxies.filter(({ party }) => ownerOf(party) === ownerOf(proxy.party));
  const made = replicas.flatMap(({ decisions }) => decisions).sort((a, b) => a.at - b.at);
  const selection = select(proxy, made, own, scene);
  const steps = own && stepsOf(own, proxy, w);
  const obstacle = journey?.onward && endingOf(journey.onward, view, networksDiagramWords[locale]).note;
  const routing = {
    ...selection,
    proxy,
    own,
    obstacle,
    isOver: step === undefined || step === steps?.length,
    scene,
    w,
  };

  // Visitors get another task each time, which isn't worth announcing.
  const told = own ?? selection.decisions.find(({ status }) => status >= 400);
  const isLost = journey?.kind === 'request' && journey.stop !== undefined && journey.target?.id !== proxy.party.id;
  const lost = isLost && fill(w.says.lost, { target: code(`${journey.to}:${journey.port}`) });
  return {
    above: proxyChoices(proxies, proxy),
    earlier: earlierMiss(own, scene, w),
    columns: columnsOf(routing),
    links: linksOf(routing),
    sentence: lost || (told ? outcomeOf(told, proxy, w) : summaryOf(proxy, replicas, w)),
    question: aboutJourney(journey),
    event: journey && steps && { id: `route ${journey.id} ${journey.at}`, at: journey.at, steps },
  };
};

/**
 * The subject, the one that the learner's request went to, one in front of the subject, or else the newest. Unless a
 * request decides, a service is represented by a task that reports a problem, if it has one.
 */
function chosenProxy(
  proxies: readonly ProxyDetails[],
  journey: Journey | undefined,
  { subject }: Scene,
): ProxyDetails | undefined {
  const named = proxies.filter(({ party }) => ownerOf(party) === subject);
  const among = named.length > 0 ? named : proxies;
  const requested = among.find(({ party }) => party.id === journey?.target?.id);
  if (requested || among.length === 0) return requested;
  const likely =
    among.findLast(({ backends }) =>
      backends.some(({ parties }) => parties.some((each) => ownerOf(each) === subject)),
    ) ?? among.at(-1)!;
  return among.find(({ party, problems }) => ownerOf(party) === ownerOf(likely.party) && problems.length > 0) ?? likely;
}

/** The learner's request for the same address that found no rule earlier in this step. */
function earlierMiss(own: ProxyDecision | undefined, scene: Scene<RoutesDetails>, w: Words): string | undefined {
  const { details, since = Infinity, locale } = scene;
  const missed = details!.journeys.findLast(
    ({ at, decision }) => at >= since && decision && decision.asked === own?.asked && decision.rule === undefined,
  )?.decision;
  if (!missed || own?.rule === undefined) return undefined;
  const what = fill(w.says.unmatchedBefore, { asked: code(missed.asked), status: missed.status });
  return fill(networksDiagramWords[locale].earlier, { what });
}

const proxyChoices = (proxies: readonly ProxyDetails[], chosen: ProxyDetails): Shape[] =>
  choicesOf(
    [...new Set(proxies.map(({ party }) => ownerOf(party)))].map((name) => ({
      is: 'choice',
      subject: name,
      text: code(name),
      isChosen: name === ownerOf(chosen.party),
    })),
  );
