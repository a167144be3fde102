import type { DiagramName } from '../../../lab/index.ts';
import type { Diagram, LoadDiagram } from './diagram.ts';

const modules: Record<DiagramName, () => Promise<{ draw: Diagram<never> }>> = {
  containers: () => import('./containers/draw.ts'),
  swarm: () => import('./swarm/draw.ts'),
  replicas: () => import('./replicas/draw.ts'),
  history: () => import('./history/draw.ts'),
  placement: () => import('./placement/draw.ts'),
  managers: () => import('./managers/draw.ts'),
  networks: () => import('./networks/draw.ts'),
  routes: () => import('./routes/draw.ts'),
  data: () => import('./data/draw.ts'),
  images: () => import('./images/draw.ts'),
  stack: () => import('./stack/draw.ts'),
  architecture: () => import('./architecture/draw.ts'),
};

/** The lab sends a diagram's details under its name, so they have the type that it expects. */
export const loadDiagram: LoadDiagram = async (name) => (await modules[name]()).draw as Diagram;
