import type * as en from '../../en/diagrams/routes.ts';

export const routesDiagram: typeof en.routesDiagram = {};
