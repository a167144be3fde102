export const networksDiagram = {};
