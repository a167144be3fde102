import type { Micros } from '../../../../client/phase.ts';
import { historyDiagramWords } from '../../../words/sections/history-diagram.ts';
import type { Diagram } from '../diagram.ts';
import { isFocused, nothingInFocus } from '../focus.ts';
import { workloadPicture } from '../workload.ts';
import { axisOf, fixedAxis, ticksOf, timeOn } from './axis.ts';
import { bornAt, episodeFrom, episodesOf } from './episodes.ts';
import { chosenEpisode, chosenService, headingOf, servicesIn } from './heading.ts';
import { lanesOf } from './lanes.ts';
import { legendOf } from './legend.ts';
import { marksOf } from './marks.ts';
import { historyOf } from './own-history.ts';
import type { HistoryScene } from './scene.ts';
import { questionOf, sentenceOf } from './story.ts';
import { updatesOf } from './updates.ts';
import { visitsRow } from './visits.ts';
import { waitsRow } from './waits.ts';

/** A service's tasks over time, with its visitors, the commands and faults that changed it, and the manager's waits. */
export const draw: Diagram = (given) => {
  const { view, details, span, locale } = given;
  const w = historyDiagramWords[locale];
  const { now } = view.clock;
  if (!details) return workloadPicture(given, w.says.withheld);
  const service = chosenService(given);
  if (service === undefined) return workloadPicture(given, isFocused(given) ? nothingInFocus(given) : w.says.nothing);

  // All commands of an experiment are part of its story.
  const history = { ...historyOf(service, given.history), ...(span && { commands: given.history.commands }) };
  const episodes = span ? [episodeFrom(span.origin, history, now)] : episodesOf(history, now);
  const episode = chosenEpisode(episodes, given);
  const axis = span ? fixedAxis(span, now, w) : axisOf(episode.origin, episode.until, now, w);
  const isDrawn = (from: Micros, until = Infinity): boolean => from <= Math.min(axis.until, now) && until >= axis.from;
  const scene: HistoryScene = {
    ...{ ...given, history, service, episode, axis, w },
    present: Object.values(view.swarm?.services ?? {}).find(({ name }) => name === service),
    tasks: history.tasks.filter((life) => isDrawn(bornAt(life), life.until)),
    updates: updatesOf(history).filter(({ from, until }) => isDrawn(from, until)),
  };
  const rows = [...visitsRow(scene), waitsRow(scene), ...lanesOf(scene)];
  // A step that is about one service has no use for those that were removed.
  const services = servicesIn(given).filter(
    (name) =>
      given.focus.length === 0 ||
      name === service ||
      Object.values(view.swarm?.services ?? {}).some((each) => each.name === name),
  );
  // A recording of one service has nothing to choose there.
  const hasHeading = !span || (services.length > 1 && !isFocused(given));
  return {
    above: hasHeading ? [headingOf(services, episodes, scene)] : [],
    chart: {
      ...{ from: axis.from, until: axis.until, service },
      ...(now !== span?.until && { present: { at: now, text: span ? timeOn(axis, now) : w.now } }),
      timeOf: (at) => timeOn(axis, at),
      ticks: ticksOf(axis),
      marks: marksOf(scene),
      rows,
      legend: legendOf(rows, w),
    },
    sentence: sentenceOf(scene),
    question: questionOf(scene),
  };
};
