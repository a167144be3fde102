import { mostSlots } from '../../../../client/history/recorder.ts';
import type { History } from '../../../../client/history/types.ts';
import type { Micros } from '../../../../client/phase.ts';
import { second } from '../../../../lab/time.ts';
import { fill } from '../../../words/index.ts';
import { choicesOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { Shape } from '../../map/model/picture.ts';
import { publishedPorts } from '../../map/model/published-ports.ts';
import type { Scene } from '../diagram.ts';
import { eligibleServices, isFocused } from '../focus.ts';
import { duration } from './axis.ts';
import { bornAt, type Episode } from './episodes.ts';
import type { HistoryScene } from './scene.ts';

/*
 * Which service and which episode are shown. A subject is a service's name. For an earlier episode, that's followed by
 * its start and by the time of the latest fault, so that a new fault leads back to the present.
 */

/** A service that has been removed is still offered for this long. */
const remembered = 300 * second;

const lastFaultAt = ({ silences }: History): Micros => Math.max(0, ...silences.map(({ from, until }) => until ?? from));

/** The names of the services, with those that were removed a short while ago. */
export function servicesIn({ view, history }: Scene): string[] {
  const recent = history.tasks.filter(({ until = Infinity }) => until > view.clock.now - remembered);
  const present = Object.values(view.swarm?.services ?? {});
  return [...new Set([...present.map(({ name }) => name), ...recent.map(({ task }) => task.serviceName)])];
}

/** The learner's choice, or else the service that last got or lost a task. Of a stack's, that's one with a port. */
export function chosenService(scene: Scene): string | undefined {
  const { view, history, subject = '' } = scene;
  const names = isFocused(scene) ? eligibleServices(scene).map(({ name }) => name) : servicesIn(scene);
  const changedAt = (name: string): Micros =>
    Math.max(
      0,
      ...history.tasks.flatMap((life) => (life.task.serviceName === name ? (life.until ?? bornAt(life)) : [])),
    );
  const latest = Math.max(...names.map(changedAt));
  const recent = names.filter((name) => changedAt(name) > latest - second);
  const published = publishedPorts(view).map(({ service }) => service.name);
  return (
    names.find((name) => name === subject.split(' ')[0]) ?? recent.find((name) => published.includes(name)) ?? recent[0]
  );
}

export const chosenEpisode = (episodes: readonly Episode[], { subject = '', history }: Scene): Episode =>
  episodes.find(({ from }) => subject.endsWith(` ${from} ${lastFaultAt(history)}`)) ?? episodes.at(-1)!;

/** @param names those of all services */
export function headingOf(names: readonly string[], episodes: readonly Episode[], scene: HistoryScene): Shape {
  const { view, history, service, present, episode, axis, colourOf, w } = scene;
  const [choices = { is: 'text', text: code(service) } as const] = choicesOf(
    names.map((name) => ({
      is: 'choice',
      subject: name,
      text: code(name),
      isChosen: name === service,
      colour: colourOf(name),
    })),
  );
  const ports = publishedPorts(view).filter((port) => port.service === present);
  const turn = (by: number, text: string): Shape[] => {
    const other = episodes[episodes.indexOf(episode) + by];
    const subject = other === episodes.at(-1) ? service : `${service} ${other?.from} ${lastFaultAt(history)}`;
    return other ? [{ is: 'choice', subject, text, isChosen: false }] : [];
  };
  const action = present?.spec.UpdateConfig?.FailureAction;
  const delay = (present?.spec.UpdateConfig?.Delay ?? 0) / 1000;
  const notes = [
    delay > 0 && episode === episodes.at(-1) && fill(w.updateDelay, { time: duration(delay, w) }),
    (action === 'rollback' || action === 'continue') &&
      episode === episodes.at(-1) &&
      fill(w.onFailure, { action: code(action) }),
    present?.mode === 'replicated' &&
      present.desired > mostSlots &&
      fill(w.omitted, { n: mostSlots, all: present.desired }),
    axis.now > axis.until &&
      fill(episode === episodes.at(-1) ? w.unchanged : w.ago, { time: duration(axis.now - episode.until, w) }),
  ].flatMap((text): Shape[] => (text ? [{ is: 'text', text, tone: 'quiet' }] : []));
  return {
    is: 'row',
    spread: true,
    shapes: [
      { is: 'row', shapes: [choices, { is: 'ports', ports }] },
      { is: 'row', shapes: [...notes, ...turn(-1, w.earlierPart), ...turn(1, w.laterPart)] },
    ],
  };
}
