import { stackDiagram as en } from '../en/diagrams/stack.ts';
import { stackDiagram as ko } from '../ko/diagrams/stack.ts';

export const stackDiagramWords = { en, ko };
