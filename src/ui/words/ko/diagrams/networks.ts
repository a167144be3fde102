import type * as en from '../../en/diagrams/networks.ts';

export const networksDiagram: typeof en.networksDiagram = {};
