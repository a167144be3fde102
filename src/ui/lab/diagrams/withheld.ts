import { awaitsPrediction } from '../../lesson/goal/prediction-state.ts';
import type { LabPage } from '../lab-page.ts';

/** Why the lab's details are held back, if they are: the learner has a cause to find, or a prediction to make. */
export function reasonToWithhold(page: LabPage): 'cause' | 'prediction' | undefined {
  const { hidesCause, isUnveiled, step } = page.diagrams;
  if (hidesCause.value) return 'cause';
  if (!step || isUnveiled.value) return undefined;
  const isOpen = Object.keys(step.predictions ?? {}).some((id) => awaitsPrediction(page, step.id, id));
  return isOpen ? 'prediction' : undefined;
}

/** Whether the reason why a node is Down may be the very fault that the learner has to find. */
export const hidesTrouble = ({ diagrams }: LabPage): boolean =>
  diagrams.hidesCause.value && diagrams.step?.faults !== undefined;
