import { managersDiagram as en } from '../en/diagrams/managers.ts';
import { managersDiagram as ko } from '../ko/diagrams/managers.ts';

export const managersDiagramWords = { en, ko };
