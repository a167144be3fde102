export const dataDiagram = {};
