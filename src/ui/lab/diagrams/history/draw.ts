import { mostSlots } from '../../../../client/history/recorder.ts';
import type { Micros } from '../../../../client/phase.ts';
import type { ServiceView } from '../../../../lab/index.ts';
import { fill } from '../../../words/index.ts';
import { historyDiagramWords } from '../../../words/sections.ts';
import { choicesOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { Shape } from '../../map/model/picture.ts';
import type { Diagram, Scene } from '../diagram.ts';
import { eligibleServices, isFocused, nothingInFocus } from '../focus.ts';
import { workloadPicture } from '../workload.ts';
import { axisOf, duration, ticksOf, timeOn } from './axis.ts';
import { bornAt, episodesOf, type Episode } from './episodes.ts';
import { lanesOf } from './lanes.ts';
import { marksOf, originOf } from './marks.ts';
import type { HistoryScene } from './scene.ts';
import { sentenceOf } from './story.ts';
import { visitsRow } from './visits.ts';
import { waitsRow } from './waits.ts';

/** A service's tasks over time, with its visitors, the commands and faults that changed it, and the manager's waits. */
export const draw: Diagram = (given) => {
  const { view, history, details, subject = '', locale } = given;
  const w = historyDiagramWords[locale];
  const { now } = view.clock;
  if (!details) return workloadPicture(given, w.says.withheld);
  // The subject is a service, followed by the start of an episode unless it's the latest.
  const [named, start] = subject.split(' ');
  const service = chosenService(named, given);
  if (!service) return workloadPicture(given, isFocused(given) ? nothingInFocus(given) : w.says.nothing);

  const episodes = episodesOf(history, service.name, now);
  const episode = episodes.find(({ from }) => String(from) === start) ?? episodes.at(-1)!;
  const axis = axisOf(originOf(history, episode), episode.until, now, w);
  const isDrawn = (from: Micros, until = Infinity): boolean => from <= Math.min(axis.until, now) && until >= axis.from;
  const scene: HistoryScene = {
    ...{ ...given, service: service.name, episode, axis, w },
    tasks: history.tasks.filter((life) => life.task.serviceName === service.name && isDrawn(bornAt(life), life.until)),
    updates: history.updates.filter((each) => each.service === service.name && isDrawn(each.from, each.until)),
  };
  return {
    above: headingOf(service, episodes, scene),
    chart: {
      ...{ from: axis.from, until: axis.until, service: service.name },
      present: { at: now, text: w.now },
      timeOf: (at) => timeOn(axis, at),
      ticks: ticksOf(axis),
      marks: marksOf(scene),
      rows: [...visitsRow(scene), waitsRow(scene), ...lanesOf(scene)],
    },
    sentence: sentenceOf(scene),
    question: { question: { about: 'service', id: service.id }, name: service.name },
  };
};

/** The learner's choice, or else the service that last got or lost a task. */
function chosenService(named: string | undefined, scene: Scene): ServiceView | undefined {
  const services = eligibleServices(scene);
  const changedAt = ({ name }: ServiceView): Micros =>
    Math.max(
      0,
      ...scene.history.tasks.flatMap((life) => (life.task.serviceName === name ? (life.until ?? bornAt(life)) : [])),
    );
  return services.find(({ name }) => name === named) ?? services.toSorted((a, b) => changedAt(b) - changedAt(a))[0];
}

function headingOf(service: ServiceView, episodes: readonly Episode[], scene: HistoryScene): Shape[] {
  const { view, episode, axis, colourOf, w } = scene;
  const services = Object.values(view.swarm!.services).map(
    ({ id, name }) =>
      ({ is: 'choice', subject: name, text: code(name), isChosen: id === service.id, colour: colourOf(id) }) as const,
  );
  const turn = (by: number, text: string): Shape[] => {
    const other = episodes[episodes.indexOf(episode) + by];
    const subject = other === episodes.at(-1) ? service.name : `${service.name} ${other?.from}`;
    return other ? [{ is: 'choice', subject, text, isChosen: false }] : [];
  };
  const omitted: Shape[] =
    service.mode === 'replicated' && service.desired > mostSlots
      ? [{ is: 'text', text: fill(w.omitted, { n: mostSlots, all: service.desired }), tone: 'quiet' }]
      : [];
  const age: Shape[] =
    axis.now > axis.until
      ? [{ is: 'text', text: fill(w.ago, { time: duration(axis.now - axis.origin, w) }), tone: 'quiet' }]
      : [];
  const [own = { is: 'text', text: code(service.name) } as const] = choicesOf(services);
  const turns: Shape = { is: 'row', shapes: [...omitted, ...age, ...turn(-1, w.earlierPart), ...turn(1, w.laterPart)] };
  return [{ is: 'row', spread: true, shapes: [own, turns] }];
}
