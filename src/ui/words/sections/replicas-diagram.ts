import { replicasDiagram as en } from '../en/diagrams/replicas.ts';
import { replicasDiagram as ko } from '../ko/diagrams/replicas.ts';

export const replicasDiagramWords = { en, ko };
