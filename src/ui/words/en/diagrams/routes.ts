export const routesDiagram = {};
