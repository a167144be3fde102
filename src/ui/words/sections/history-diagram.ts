import { historyDiagram as en } from '../en/diagrams/history.ts';
import { historyDiagram as ko } from '../ko/diagrams/history.ts';

export const historyDiagramWords = { en, ko };
