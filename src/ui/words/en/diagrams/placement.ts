export const placementDiagram = {};
