import { routesDiagram as en } from '../en/diagrams/routes.ts';
import { routesDiagram as ko } from '../ko/diagrams/routes.ts';

export const routesDiagramWords = { en, ko };
