import type { ServiceView } from '../../../../lab/index.ts';
import type { Shape } from '../../map/model/picture.ts';
import type { Scene } from '../diagram.ts';

const mostReplicas = 6;

/** A service's tasks as hexagons, in the order of their slots. */
export const replicasOf = ({ id }: ServiceView, { hosts, colourOf }: Scene): Shape[] =>
  hosts
    .flatMap(({ workloads }) => workloads)
    .filter(({ row, look }) => row?.serviceId === id && look !== 'past')
    .toSorted((a, b) => a.row!.task!.slot - b.row!.task!.slot)
    .slice(0, mostReplicas)
    .map(({ row, look }) => ({ is: 'hex', colour: colourOf(id), label: row!.label, look }));
