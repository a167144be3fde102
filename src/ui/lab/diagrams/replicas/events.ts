import { failureOf, rollbackCauseOf, unlikeEndingsOf } from './endings.ts';
import type { ServiceScene } from './service.ts';
import type { TaskRow } from '../../map/model/tasks.ts';
import type { Shape } from '../../map/model/picture.ts';
import { briefError } from '../../map/brief-error.ts';
import { code } from '../../map/model/code.ts';
import { isUpdating, shortImageName, imageName } from '../../map/model/services.ts';
import { retentionOf } from './retention.ts';
import { setting } from '../spec.ts';
import { fill } from '../../../words/index.ts';
import { seconds, shareOf } from '../waits.ts';

/* What is happening to a service: an update, or the end of a task with Docker's reason for it. */

function endingOf({ id, name, image, word, glyph, task }: TaskRow): Shape {
  const error = briefError(task!.error).replaceAll('`', '');
  const isWell = glyph === 'complete';
  return {
    is: 'tag',
    id: `end of ${id}`,
    icon: isWell ? 'check' : task!.nodeId === '' ? 'faults' : 'cross',
    // After a rollback, the spec no longer has the image that failed.
    text: `${code(name)} ${task!.upToDate || isWell ? '' : `${image} `}${word}${error && `: ${error}`}`,
    tone: isWell ? undefined : task!.nodeId === '' ? 'warn' : 'bad',
  };
}

export function eventsOf(scene: ServiceScene): Shape[] {
  const { service, wanted, details } = scene;
  const waiting = wanted.find(({ task }) => task?.nodeId === '' && task.state === 'pending');
  if (waiting?.task!.error) return [endingOf(waiting)];
  const cause = rollbackCauseOf(scene);
  const failure = failureOf(scene) ?? cause;
  if (isUpdating(service)) return updateOf(scene, service.update!.state.endsWith('paused') ? failure : cause);
  const endings = (details && unlikeEndingsOf(scene)) ?? (failure ? [failure] : []);
  return endings.length > 0 ? endings.map(endingOf) : retentionOf(scene);
}

/** From the old tasks to the new ones, with Docker's word for the update's state, and its pace. */
function updateOf(scene: ServiceScene, failure: TaskRow | undefined): Shape[] {
  const { service, details, colourOf } = scene;
  const w = scene.w.update;
  const { id, spec, previousSpec, update } = service;
  const [from, to] = [previousSpec, spec].map((each) =>
    shortImageName(imageName(each?.TaskTemplate.ContainerSpec?.Image ?? '')),
  );
  const isSameName = from!.repository === to!.repository;
  // An update may change any setting, or none.
  const named = (word: string, { repository, tag }: NonNullable<typeof from>): string =>
    !previousSpec || (isSameName && from!.tag === to!.tag)
      ? word
      : code(isSameName ? tag.slice(1) || 'latest' : repository + tag);
  const isPaused = update!.state.endsWith('paused');
  const label = isPaused ? w.paused : update!.state.startsWith('rollback') ? w.rollback : w.title;
  const change: Shape = {
    is: 'row',
    shapes: [
      { is: 'text', text: update!.state, label, isBold: true, tone: isPaused ? 'bad' : undefined },
      { is: 'hex', symbol: { colour: colourOf(id), look: 'old' } },
      { is: 'text', text: `${named(w.oldTask, from!)} →` },
      { is: 'hex', symbol: { colour: colourOf(id) } },
      { is: 'text', text: named(w.newTask, to!) },
    ],
  };
  if (isPaused || failure) return [change, ...(failure ? [endingOf(failure)] : [])];
  const { parallelism: n, order } = details?.services[id]?.updating ?? {};
  const pace =
    n === undefined
      ? []
      : [
          setting('tools', `parallelism ${n}`, n > 0 ? fill(w.parallel, { n }) : w.allAtOnce),
          setting('tools', order!, order === 'start-first' ? w.startFirst : w.stopFirst),
        ];
  return [change, ...pace, ...waitOf(scene)];
}

/** The delay after a slot's turn, or the watch over the new tasks after the last one. */
function waitOf({ service, wanted, details, view, w }: ServiceScene): Shape[] {
  const { delay = 0, monitor = 0 } = details?.services[service.id]?.updating ?? {};
  const renewed = wanted.flatMap(({ task }) => (task?.upToDate ? task : []));
  if (!details || renewed.length === 0 || renewed.some(({ state }) => state !== 'running')) return [];
  const { now } = view.clock;
  const from = Math.max(...renewed.map(({ since }) => since));
  const until = from + delay;
  const meter = { is: 'meter', tone: 'accent' } as const;
  if (until > now) {
    const label = fill(w.update.nextIn, { n: seconds(until - now) });
    return [{ ...meter, icon: 'clock', text: 'delay', label, share: shareOf({ from, until }, now) }];
  }
  if (renewed.length < wanted.length || monitor === 0) return [];
  const share = shareOf({ from: until, until: until + monitor }, now);
  return [{ ...meter, icon: 'eye', text: 'monitor', label: w.update.watching, share }];
}
