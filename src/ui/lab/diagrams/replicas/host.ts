import type { HealthDetails } from '../../../../lab/details/replicas.ts';
import { fill } from '../../../words/index.ts';
import type { Annotation, Cell, Shape } from '../../map/model/picture.ts';
import type { TaskRow } from '../../map/model/tasks.ts';
import { isUp, type Workload } from '../../map/model/workloads.ts';
import { isFocused, isInFocus } from '../focus.ts';
import { fateOf } from '../silence.ts';
import { seconds, shareOf } from '../waits.ts';
import { listedName } from './listing.ts';
import type { ServiceScene } from './service.ts';
import { shortImageName } from '../../map/model/services.ts';

/* What really runs on a host, and what the manager is waiting for there. */

/** @param assigned the tasks that the event being played is about */
export function annotationOf(scene: ServiceScene, workload: Workload, assigned: readonly TaskRow[]): Annotation {
  const { view, service, w } = scene;
  const { id, row } = workload;
  const own = view.swarm!.services[row?.serviceId ?? ''];
  const isSubject = own?.id === service.id;
  const isEarlierRun = isSubject && row!.task!.jobIteration !== service.jobIteration;
  const [image, previous] = [service.spec, service.previousSpec].map((spec) => spec?.TaskTemplate.ContainerSpec?.Image);
  const version = isSubject && previous !== undefined && image !== previous ? versionOf(workload) : undefined;
  const listed = isSubject ? listedName(scene, workload) : undefined;
  const fate = fateOf(scene, workload);
  return {
    isDimmed: isEarlierRun || (!isSubject && !(own && isFocused(scene) && isInFocus(own, scene))),
    state: isEarlierRun && !isUp(workload.container) ? w.notes.earlierRun : fate,
    note: fate ? undefined : (listed ?? version),
    tone: listed !== undefined || assigned.some((each) => each.id === id) ? 'accent' : undefined,
    below: isSubject ? belowTask(scene, row!) : [],
  };
}

function versionOf({ image }: Workload): string {
  const { repository, tag } = shortImageName(image);
  return tag === ':latest' ? repository : tag.slice(1);
}

function belowTask(scene: ServiceScene, { id, look }: TaskRow): Shape[] {
  const { details, view, w } = scene;
  if (!details) return [];
  const [delay, health, { now }] = [details.delays[id], details.health[id], view.clock];
  if (delay && delay.until > now && look !== 'past')
    return [
      {
        is: 'meter',
        icon: 'reset',
        text: `${seconds(delay.until - now)}s`,
        label: fill(w.restartsIn, { n: seconds(delay.until - now) }),
        share: shareOf(delay, now),
        isOptional: true,
        tone: 'warn',
      },
    ];
  return health ? checksOf(health, scene) : [];
}

const isInStartPeriod = ({ status, startPeriod }: HealthDetails, now: number): boolean =>
  status === 'starting' && now < startPeriod.until;

const mostChecks = 5;

function checksOf(health: HealthDetails, { view: { clock }, w: { health: w } }: ServiceScene): Shape[] {
  const { results, failures, retries, status, startPeriod } = health;
  // Until a check has passed, only the last few failures may have counted.
  const counts = (i: number): boolean => status !== 'starting' || i >= results.length - failures;
  const cells = results.map((isPassed, i): Cell =>
    isPassed ? { look: 'pass', tone: 'good' } : { look: 'fail', tone: counts(i) ? 'bad' : 'quiet' },
  );
  const passed = results.filter(Boolean).length;
  const isExcused = isInStartPeriod(health, clock.now);
  // The failures that would still end it, or the first check that it's waiting for.
  const left = failures > 0 ? Math.max(0, retries - failures) : Number(results.length === 0);
  const label = [
    results.length === 0 ? w.unchecked : fill(w.results, { passed, failed: results.length - passed }),
    ...(failures === 0 ? [] : [left > 0 ? fill(w.left, { n: left }) : w.unhealthy]),
  ].join('. ');
  const places = Array.from({ length: Math.min(left, mostChecks) }, (): Cell => ({ look: 'empty' }));
  const row: Shape = {
    is: 'row',
    isOptional: failures === 0,
    shapes: [
      { is: 'text', icon: 'heart', text: '', tone: failures > 0 ? 'bad' : 'quiet' },
      { is: 'cells', cells: [...cells, ...places].slice(-mostChecks), label },
    ],
  };
  const share = shareOf(startPeriod, clock.now);
  return isExcused
    ? [row, { is: 'meter', icon: 'clock', text: 'start-period', label: w.startPeriod, share, tone: 'accent' }]
    : [row];
}
