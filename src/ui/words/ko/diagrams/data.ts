import type * as en from '../../en/diagrams/data.ts';

export const dataDiagram: typeof en.dataDiagram = {};
