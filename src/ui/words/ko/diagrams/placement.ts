import type * as en from '../../en/diagrams/placement.ts';

export const placementDiagram: typeof en.placementDiagram = {};
