import { isJob, setting } from '../spec.ts';
import type { ServiceScene } from './service.ts';
import type { Shape } from '../../map/model/picture.ts';
import { code } from '../../map/model/code.ts';
import { fill } from '../../../words/index.ts';
import { seconds } from '../waits.ts';
import { isUpdating } from '../../map/model/services.ts';

/* The settings in a service's spec that are unusual or at work now. */

const mostChanges = 2;
const usualRestartDelay = 5;

export const settingsOf = (scene: ServiceScene): Shape[] =>
  scene.details
    ? [...changesOf(scene), ...healthCheckOf(scene), ...restartPolicyOf(scene), ...updatePolicyOf(scene)]
    : [];

/** What an update has changed if it has no new image to be told by, until one of its tasks is replaced. */
function changesOf({ service, wanted, details, since = 0, w }: ServiceScene): Shape[] {
  const { state, completedAt = Infinity } = service.update ?? {};
  const changes = (details!.services[service.id]?.changes ?? []).filter(({ key }) => !key.endsWith('--force'));
  const isLatest =
    state === 'completed' && completedAt >= since && wanted.every(({ task }) => task && task.createdAt < completedAt);
  if (!isLatest || changes.some(({ key }) => key === 'image')) return [];
  return changes.slice(0, mostChanges).map(({ key, value }) => {
    const text = key.replace(/^deploy\./, '') + (value ? `: ${value}` : '');
    return {
      ...setting('tools', code(text), fill(w.update.changed, { settings: code(text) }), 'accent'),
      isOptional: true,
    };
  });
}

function healthCheckOf({ wanted, details, w }: ServiceScene): Shape[] {
  const [health] = wanted.flatMap(({ id }) => details!.health[id] ?? []);
  if (!health) return [];
  const values = { interval: seconds(health.interval), n: health.retries };
  return [setting('heart', `${values.interval}s ×${values.n}`, fill(w.health.rule, values))];
}

function restartPolicyOf({ service, wanted, details, w: { restart: w } }: ServiceScene): Shape[] {
  const { condition = 'any', maxAttempts: n = 0, delay } = details!.services[service.id]?.restart ?? {};
  const shapes: Shape[] = [];
  if (!isJob(service) && (condition !== 'any' || n > 0)) {
    const label = fill(n > 0 ? w.limited : w.policy, { condition: code(condition), n });
    const isAtWork = wanted.some(({ task }) => !task);
    shapes.push(setting('reset', n > 0 ? `${condition} ×${n}` : condition, label, isAtWork ? 'warn' : undefined));
  }
  if (delay !== undefined && condition !== 'none' && seconds(delay) !== usualRestartDelay)
    shapes.push(setting('reset', `delay ${seconds(delay)}s`, fill(w.delay, { n: seconds(delay) })));
  return shapes;
}

/** While an update is under way, its own row has its pace. */
function updatePolicyOf({ service, w: { update: w } }: ServiceScene): Shape[] {
  const { Parallelism: n = 1, Delay = 0, FailureAction: action } = service.spec.UpdateConfig ?? {};
  const delay = seconds(Delay / 1000);
  return [
    ...(n > 0 && delay > 0 && !isUpdating(service)
      ? [setting('clock', `update-delay ${delay}s`, fill(w.policy, { n, delay }))]
      : []),
    ...(action === 'rollback' || action === 'continue' ? [setting('undo', action, w.onFailure[action])] : []),
  ];
}
