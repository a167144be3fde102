export const swarmDiagram = {};
