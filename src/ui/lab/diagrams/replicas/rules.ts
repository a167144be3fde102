import { fill } from '../../../words/index.ts';
import { briefError } from '../../map/brief-error.ts';
import { listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { Shape } from '../../map/model/picture.ts';
import { imageName, isUpdating, shortImageName } from '../../map/model/services.ts';
import type { TaskRow } from '../../map/model/tasks.ts';
import { seconds, shareOf } from '../waits.ts';
import { isForced, settingTag } from './changes.ts';
import { failureOf, unlikeEndingsOf } from './endings.ts';
import { retentionOf } from './retention.ts';
import type { ServiceScene } from './service.ts';

function errorOf({ name, word, task }: TaskRow): Shape {
  const error = briefError(task!.error).replaceAll('`', '');
  const text = `${code(name)} ${word}: ${error}`;
  return { is: 'text', text, tone: task!.nodeId === '' ? 'warn' : 'bad' };
}

/** The setting that is at work now, and the error of a task that has failed or isn't on any host. */
export function ruleOf(scene: ServiceScene): Shape[] {
  const { service, wanted, details, w } = scene;
  const waiting = wanted.find(({ task }) => task?.nodeId === '' && task.state === 'pending');
  if (waiting?.task!.error) return [errorOf(waiting)];
  if (waiting && !details)
    return [
      {
        is: 'text',
        text: `${listOf(
          wanted.filter(({ task }) => task?.nodeId === '').map(({ name }) => code(name)),
          5,
        )} ${waiting.word}`,
        tone: 'warn',
      },
    ];
  if (isUpdating(service)) return [updateOf(scene)];
  const [complete, failed] = (details && unlikeEndingsOf(scene)) ?? [];
  if (complete)
    return [{ is: 'row', shapes: [{ is: 'text', text: `${code(complete.name)} ${complete.word}` }, errorOf(failed!)] }];
  const failure = failureOf(scene);
  const errors = failure ? [errorOf(failure)] : [];
  const restart = details?.services[service.id]?.restart;
  if (restart && wanted.some(({ task }) => !task) && (restart.condition !== 'any' || restart.maxAttempts > 0)) {
    const text = fill(restart.maxAttempts > 0 ? w.restart.limited : w.restart.policy, {
      condition: code(restart.condition),
      n: restart.maxAttempts,
    });
    return [...errors, { is: 'text', text, tone: 'warn' }];
  }
  const health = wanted.flatMap(({ id }) => details?.health[id] ?? [])[0];
  if (failure) return [...errors, ...restartDelayOf(scene)];
  if (!health) return [...restartDelayOf(scene), ...paceOf(scene), ...retentionOf(scene)];
  return [
    { is: 'text', text: fill(w.health.rule, { interval: seconds(health.interval), n: health.retries }), tone: 'quiet' },
  ];
}

/** An update policy with a delay or a failure action, which would otherwise be invisible until the next update. */
function paceOf({ service, details, w }: ServiceScene): Shape[] {
  const { Parallelism: n = 1, Delay: nanoseconds = 0, FailureAction: action } = service.spec.UpdateConfig ?? {};
  const pace = n > 0 && nanoseconds > 0 ? [fill(w.update.policy, { n, delay: seconds(nanoseconds / 1000) })] : [];
  const rules = action === 'rollback' || action === 'continue' ? [...pace, w.update.onFailure[action]] : pace;
  return details && rules.length > 0 ? [settingTag(rules.join(' '))] : [];
}

const usualRestartDelay = 5;

/** A restart delay that someone has changed. */
function restartDelayOf({ service, details, w }: ServiceScene): Shape[] {
  const restart = details?.services[service.id]?.restart;
  if (!restart || restart.condition === 'none' || seconds(restart.delay) === usualRestartDelay) return [];
  return [settingTag(fill(w.restart.delay, { n: seconds(restart.delay) }))];
}

function updateOf(scene: ServiceScene): Shape {
  const {
    service,
    details,
    colourOf,
    w: { update: w },
  } = scene;
  const { id, spec, previousSpec, update } = service;
  const [from, to] = [previousSpec, spec].map((each) =>
    shortImageName(imageName(each?.TaskTemplate.ContainerSpec?.Image ?? '')),
  );
  const isSameName = from!.repository === to!.repository;
  const named = (word: string, { repository, tag }: NonNullable<typeof from>): string =>
    !previousSpec || (isSameName && from!.tag === to!.tag)
      ? word
      : code(isSameName ? tag.slice(1) || 'latest' : repository + tag);
  const isRollback = update!.state.startsWith('rollback');
  const isPaused = update!.state.endsWith('paused');
  const failure = failureOf(scene);
  const settings = details?.services[id]?.updating;
  const pace = settings && [
    settings.parallelism > 0 ? fill(w.parallel, { n: settings.parallelism }) : w.allAtOnce,
    settings.order === 'start-first' ? w.startFirst : w.stopFirst,
  ];
  return {
    is: 'row',
    spread: true,
    shapes: [
      {
        is: 'row',
        shapes: [
          {
            is: 'text',
            text: isPaused ? w.paused : isRollback ? w.rollback : w.title,
            isBold: true,
            tone: isPaused ? 'bad' : undefined,
          },
          { is: 'hex', colour: colourOf(id), look: 'old' },
          { is: 'text', text: `${named(isRollback ? w.abandoned : isForced(scene) ? w.oldTask : w.old, from!)} →` },
          { is: 'hex', colour: colourOf(id) },
          { is: 'text', text: named(isRollback ? w.previous : isForced(scene) ? w.newTask : w.new, to!) },
        ],
      },
      ...(!isPaused ? waitOf(scene) : failure ? [errorOf(failure)] : []),
      ...(pace && !isPaused ? [{ is: 'text', text: pace.join(', '), tone: 'quiet' } as const] : []),
    ],
  };
}

/** The delay after a slot's turn, or the watch over the new tasks after the last one. */
function waitOf({ service, wanted, details, view, w }: ServiceScene): Shape[] {
  const { delay = 0, monitor = 0 } = details?.services[service.id]?.updating ?? {};
  const renewed = wanted.flatMap(({ task }) => (task?.upToDate ? task : []));
  if (!details || renewed.length === 0 || renewed.some(({ state }) => state !== 'running')) return [];
  const { now } = view.clock;
  const from = Math.max(...renewed.map(({ since }) => since));
  if (renewed.length === wanted.length)
    return monitor > 0 ? [{ is: 'text', text: w.update.watching, tone: 'accent' }] : [];
  const until = from + delay;
  return until > now
    ? [
        {
          is: 'meter',
          text: fill(w.update.nextIn, { n: seconds(until - now) }),
          share: shareOf({ from, until }, now),
          tone: 'accent',
        },
      ]
    : [];
}
