import { swarmDiagram as en } from '../en/diagrams/swarm.ts';
import { swarmDiagram as ko } from '../ko/diagrams/swarm.ts';

export const swarmDiagramWords = { en, ko };
