export const replicasDiagram = {};
