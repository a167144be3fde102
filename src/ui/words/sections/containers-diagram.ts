import { containersDiagram as en } from '../en/diagrams/containers.ts';
import { containersDiagram as ko } from '../ko/diagrams/containers.ts';

export const containersDiagramWords = { en, ko };
