import { architectureDiagram as en } from '../en/diagrams/architecture.ts';
import { architectureDiagram as ko } from '../ko/diagrams/architecture.ts';

export const architectureDiagramWords = { en, ko };
