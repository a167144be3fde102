import { taskStates as en } from '../en/task-states.ts';
import { taskStates as ko } from '../ko/task-states.ts';

export const taskStateWords = { en, ko };
