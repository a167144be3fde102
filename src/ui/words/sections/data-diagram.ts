import { dataDiagram as en } from '../en/diagrams/data.ts';
import { dataDiagram as ko } from '../ko/diagrams/data.ts';

export const dataDiagramWords = { en, ko };
