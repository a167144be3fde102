import { placementDiagram as en } from '../en/diagrams/placement.ts';
import { placementDiagram as ko } from '../ko/diagrams/placement.ts';

export const placementDiagramWords = { en, ko };
