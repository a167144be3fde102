import type { View } from '../view/view.ts';
import type { DiagramName } from './names.ts';

/** The diagram for a cluster, if nobody has named one and no request calls for another. */
export const usualDiagram = (view: View | undefined): DiagramName =>
  Object.keys(view?.swarm?.services ?? {}).length > 0 ? 'replicas' : 'swarm';
