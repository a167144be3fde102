import type { ServiceView } from '../../../../lab/index.ts';
import { fill } from '../../../words/index.ts';
import type { Shape } from '../../map/model/picture.ts';
import { publishedPorts } from '../../map/model/published-ports.ts';
import { isUpdating, shortImageName, imageName } from '../../map/model/services.ts';
import type { TaskRow } from '../../map/model/tasks.ts';
import { hostOf, reallyRuns, type ServiceScene } from './service.ts';
import { isFocused, eligibleServices } from '../focus.ts';
import { specOf, isJob, runsOf, countOf } from '../spec.ts';
import { settingsOf } from './settings.ts';

/* What a service's spec asks for, and what the manager believes it has. */

const mostCompared = 2;

export const believedOf = ({ wanted }: ServiceScene): TaskRow[] =>
  wanted.filter(({ task }) => task?.state === 'running');

/** The chosen service's spec, those of the others in focus, and a button for each of the rest. */
export function specsOf(scene: ServiceScene): Map<ServiceView, Shape> {
  const { service, view, wanted } = scene;
  const others = isFocused(scene) ? eligibleServices(scene).filter((each) => each !== service) : [];
  const ports = publishedPorts(view).filter((port) => port.service.id === service.id);
  const spec = specOf(service, scene, [...imageOf(service), { is: 'ports', ports }, ...settingsOf(scene)]);
  const belief = isJob(service)
    ? { label: fill(scene.w.has.completed, { n: service.completed, all: runsOf(service, wanted) }) }
    : beliefOf(scene);
  const count = countOf(service, wanted);
  const shapes = spec.shapes.map((shape) =>
    shape.is === 'text' && shape.text === count.text ? { ...count, ...belief } : shape,
  );
  return new Map([
    [service, { ...spec, shapes }],
    ...others.slice(0, mostCompared).map((other) => [other, specOf(other, scene)] as const),
  ]);
}

/** Without a tag, an image says nothing that tells one version from another. */
function imageOf({ spec }: ServiceView): Shape[] {
  const { repository, tag } = shortImageName(imageName(spec.TaskTemplate.ContainerSpec?.Image ?? ''));
  return tag === ':latest' || tag === ''
    ? []
    : [{ is: 'text', text: repository + tag, tone: 'plain', isOptional: true }];
}

/** What the count means. It's amber while the manager is wrong, or nobody is in charge. */
function beliefOf(scene: ServiceScene): Pick<Shape, 'label'> & { tone?: 'warn' } {
  const {
    service,
    past,
    details,
    w: { has },
  } = scene;
  const believed = believedOf(scene);
  const n = believed.length;
  const said = (text: string, values: Record<string, number>, tone?: 'warn') => ({
    label: fill(text, values),
    ...(tone && { tone }),
  });
  // A node reports a container's end within a fraction of a second, which isn't worth showing.
  const isReal = (row: TaskRow): boolean =>
    row.task?.state === 'running' &&
    (reallyRuns(scene, row.task) || row.glyph === 'running' || row.glyph === 'stopping');
  const real = [...scene.wanted, ...past].filter(isReal).length;
  if (scene.view.swarm!.leader === undefined) return said(has.unmanaged, { n: real }, 'warn');
  if (details && real < n) return said(has.mistaken, { n, real }, 'warn');
  const isAbandoned = (row: TaskRow): boolean => isReal(row) && hostOf(scene, row)?.status?.glyph === 'down';
  if (details && past.some(isAbandoned))
    return said(has.surplus, { n: real, lost: past.filter(isAbandoned).length }, 'warn');
  if (isUpdating(service) && n > 0)
    return said(service.update!.state.startsWith('rollback') ? has.rolledBack : has.updated, {
      n,
      new: believed.filter(({ task }) => task!.upToDate).length,
    });
  return said(has.running, { n });
}
