import type * as en from '../../en/diagrams/replicas.ts';

export const replicasDiagram: typeof en.replicasDiagram = {};
