import { imagesDiagram as en } from '../en/diagrams/images.ts';
import { imagesDiagram as ko } from '../ko/diagrams/images.ts';

export const imagesDiagramWords = { en, ko };
