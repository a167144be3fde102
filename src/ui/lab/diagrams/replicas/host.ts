import type { HealthDetails } from '../../../../lab/details/replicas.ts';
import { fill } from '../../../words/index.ts';
import type { Annotation, Cell, Shape } from '../../map/model/picture.ts';
import { isUpdating } from '../../map/model/services.ts';
import type { TaskRow } from '../../map/model/tasks.ts';
import { isUp, type Workload } from '../../map/model/workloads.ts';
import { isFocused, isInFocus } from '../focus.ts';
import { fateOf } from '../silence.ts';
import { seconds, shareOf } from '../waits.ts';
import { listedName } from './listing.ts';
import type { ServiceScene } from './service.ts';

/* What really runs on a host, and what the manager is waiting for there. */

/** @param assigned the tasks that the event being played is about */
export function annotationOf(scene: ServiceScene, workload: Workload, assigned: readonly TaskRow[]): Annotation {
  const { view, service, w } = scene;
  const { id, row } = workload;
  const own = view.swarm!.services[row?.serviceId ?? ''];
  const isSubject = own?.id === service.id;
  const isEarlierRun = isSubject && row!.task!.jobIteration !== service.jobIteration;
  const [image, previous] = [service.spec, service.previousSpec].map((spec) => spec?.TaskTemplate.ContainerSpec?.Image);
  // Otherwise, the images tell the versions apart.
  const namesSpec = isSubject && isUpdating(service) && image === previous;
  const listed = isSubject ? listedName(scene, workload) : undefined;
  const fate = fateOf(scene, workload);
  return {
    isDimmed: isEarlierRun || (!isSubject && !(own && isFocused(scene) && isInFocus(own, scene))),
    state: isEarlierRun && !isUp(workload.container) ? w.notes.earlierRun : fate,
    note: namesSpec ? w.update[row!.task!.upToDate ? 'new' : 'old'] : fate ? undefined : listed,
    tone: listed !== undefined || assigned.some((each) => each.id === id) ? 'accent' : undefined,
    below: isSubject ? belowTask(scene, row!) : [],
  };
}

function belowTask(scene: ServiceScene, { id, look }: TaskRow): Shape[] {
  const { details, view, w } = scene;
  if (!details) return [];
  const [delay, health, { now }] = [details.delays[id], details.health[id], view.clock];
  if (delay && delay.until > now && look !== 'past')
    return [
      {
        is: 'meter',
        text: fill(w.restartsIn, { n: seconds(delay.until - now) }),
        share: shareOf(delay, now),
        isOptional: true,
        tone: 'warn',
      },
    ];
  return health ? checksOf(health, scene) : [];
}

const isInStartPeriod = ({ status, startPeriod }: HealthDetails, now: number): boolean =>
  status === 'starting' && now < startPeriod.until;

function checksOf(health: HealthDetails, { view: { clock }, w: { health: w } }: ServiceScene): Shape[] {
  const { results, failures, retries, status, startPeriod } = health;
  // Until a check has passed, only the last few failures may have counted.
  const counts = (i: number): boolean => status !== 'starting' || i >= results.length - failures;
  const cells = results.map((isPassed, i): Cell =>
    isPassed ? { look: 'pass', tone: 'good' } : { look: 'fail', tone: counts(i) ? 'bad' : 'quiet' },
  );
  const passed = results.filter(Boolean).length;
  const row: Shape = {
    is: 'row',
    isOptional: failures === 0,
    shapes:
      cells.length === 0
        ? [{ is: 'text', text: w.unchecked, tone: 'quiet' }]
        : [{ is: 'cells', cells, label: fill(w.results, { passed, failed: results.length - passed }) }],
  };
  if (isInStartPeriod(health, clock.now))
    return [row, { is: 'meter', text: w.startPeriod, share: shareOf(startPeriod, clock.now), tone: 'accent' }];
  if (failures === 0) return [row];
  return [
    row,
    {
      is: 'text',
      text: failures < retries ? fill(w.left, { n: retries - failures }) : w.unhealthy,
      tone: 'bad',
      isBold: true,
    },
  ];
}
