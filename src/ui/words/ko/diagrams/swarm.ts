import type * as en from '../../en/diagrams/swarm.ts';

export const swarmDiagram: typeof en.swarmDiagram = {};
