import { checkedSteps as en } from '../en/checked-steps.ts';
import { checkedSteps as ko } from '../ko/checked-steps.ts';

export const checkedStepWords = { en, ko };
