import type { ServiceView } from '../../../../lab/index.ts';
import { fill } from '../../../words/index.ts';
import { choicesOf, type Choice } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { Cell, Shape } from '../../map/model/picture.ts';
import { publishedPorts } from '../../map/model/published-ports.ts';
import { isUpdating } from '../../map/model/services.ts';
import type { TaskRow } from '../../map/model/tasks.ts';
import type { Scene } from '../diagram.ts';
import { hostOf, reallyRuns, type ServiceScene } from './service.ts';

/* What a service's spec asks for, and what the manager believes it has. */

const mostSlots = 10;
/** With more services, only those that are short of tasks show their numbers. */
const mostCounted = 4;

export const isJob = ({ mode }: ServiceView): boolean => mode.endsWith('job');

/** The number of tasks that complete a job. */
export const runsOf = ({ service: { spec }, wanted }: ServiceScene): number =>
  spec.Mode.ReplicatedJob
    ? (spec.Mode.ReplicatedJob.TotalCompletions ?? spec.Mode.ReplicatedJob.MaxConcurrent ?? 1)
    : wanted.length;

export const believedOf = ({ wanted }: ServiceScene): TaskRow[] =>
  wanted.filter(({ task }) => task?.state === 'running');

/** A button for each service, with its numbers from `docker service ls`. */
export function serviceChoices({ view, colourOf, details }: Scene, chosen: ServiceView | undefined): Shape[] {
  const services = Object.values(view.swarm!.services);
  const choices = services.map((service): Choice => {
    const { id, name, running, desired } = service;
    // A surplus gives away that the manager still counts lost tasks.
    const isWithheld = !details && running > desired;
    const count =
      isWithheld || isJob(service) || (running === desired && services.length > mostCounted)
        ? ''
        : ` ${running}/${desired}`;
    const tone = count && running < desired ? 'warn' : undefined;
    return {
      is: 'choice',
      subject: name,
      text: code(name) + count,
      isChosen: id === chosen?.id,
      colour: colourOf(id),
      tone,
    };
  });
  return choicesOf(choices);
}

export function bannerOf(scene: ServiceScene): Shape {
  const { service, view, colourOf, w } = scene;
  const { id, name, mode, desired, spec } = service;
  const values = {
    service: code(name),
    n: isJob(service) ? runsOf(scene) : desired,
    most: spec.Mode.ReplicatedJob?.MaxConcurrent ?? 1,
  };
  const ports = publishedPorts(view).filter((port) => port.service.id === id);
  return {
    is: 'row',
    spread: true,
    colour: colourOf(id),
    shapes: [
      {
        is: 'row',
        shapes: [
          { is: 'text', text: fill(w.wants[mode], values), thing: { kind: 'service', key: name } },
          { is: 'ports', ports },
        ],
      },
      isJob(service) ? runCells(scene) : slotsOf(scene),
      beliefOf(scene),
    ],
  };
}

function slotsOf({ wanted, service, hosts, colourOf }: ServiceScene): Shape {
  const workloads = hosts.flatMap((host) => host.workloads);
  const slots = wanted.slice(0, mostSlots).map(({ id, label }): Shape => {
    const look = workloads.find((each) => each.id === id)?.look ?? 'pending';
    return { is: 'hex', id: `slot ${id}`, colour: colourOf(service.id), label, look };
  });
  const more: Shape[] = wanted.length > mostSlots ? [{ is: 'text', text: `+${wanted.length - mostSlots}` }] : [];
  return { is: 'row', shapes: [...slots, ...more] };
}

function runCells(scene: ServiceScene): Shape {
  const { service, wanted, colourOf, w } = scene;
  const [all, done] = [runsOf(scene), service.completed];
  const active = wanted.filter(({ task }) => task?.state !== 'complete').length;
  const first = Math.max(0, Math.min(done - 2, all - mostSlots));
  const cells = Array.from({ length: Math.min(all, mostSlots) }, (_, i): Cell =>
    first + i < done
      ? { look: 'pass', tone: 'good' }
      : first + i < done + active
        ? { look: 'solid', colour: colourOf(service.id) }
        : { look: 'empty' },
  );
  return { is: 'cells', cells, label: fill(w.has.completed, { n: done, all }) };
}

function beliefOf(scene: ServiceScene): Shape {
  const {
    service,
    past,
    details,
    w: { has },
  } = scene;
  const believed = believedOf(scene);
  const n = believed.length;
  const said = (text: string, values: Record<string, number>, tone?: 'warn'): Shape => ({
    is: 'text',
    text: fill(text, values),
    tone,
    isBold: true,
  });
  if (isJob(service)) return said(has.completed, { n: service.completed, all: runsOf(scene) });
  // A node reports a container's end within a fraction of a second, which isn't worth showing.
  const isReal = (row: TaskRow): boolean =>
    row.task?.state === 'running' &&
    (reallyRuns(scene, row.task) || row.glyph === 'running' || row.glyph === 'stopping');
  const real = [...scene.wanted, ...past].filter(isReal).length;
  if (scene.view.swarm!.leader === undefined) return said(has.unmanaged, { n: real }, 'warn');
  // Once it has given up on a node, its count only needs explaining where the buttons of the services show it.
  const isCountShown = Object.keys(scene.view.swarm!.services).length > 1;
  if (details && real !== service.running && (isCountShown || real < n))
    return said(has.mistaken, { n: service.running, real }, 'warn');
  const isAbandoned = (row: TaskRow): boolean => isReal(row) && hostOf(scene, row)?.status?.glyph === 'down';
  if (details && past.some(isAbandoned))
    return said(has.surplus, { n: real, lost: past.filter(isAbandoned).length }, 'warn');
  const shortage = n < service.desired ? 'warn' : undefined;
  if (isUpdating(service) && n > 0)
    return said(
      service.update!.state.startsWith('rollback') ? has.rolledBack : has.updated,
      { n, new: believed.filter(({ task }) => task!.upToDate).length },
      shortage,
    );
  return said(has.running, { n }, shortage);
}
