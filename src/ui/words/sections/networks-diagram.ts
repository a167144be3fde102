import { networksDiagram as en } from '../en/diagrams/networks.ts';
import { networksDiagram as ko } from '../ko/diagrams/networks.ts';

export const networksDiagramWords = { en, ko };
