import type { DocumentNode, StepDocument } from '../../../src/lessons/model/document.ts';

export const stepDocument = (id: string, body: DocumentNode[]): StepDocument => ({
  id,
  keywords: [],
  body,
  afterwards: [],
});
