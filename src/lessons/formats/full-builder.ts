import * as library from '../checks/definitions/index.ts';
import { LessonBuilder, type LessonLogic } from './data.ts';

/** A builder that knows every check. */
export const fullBuilder = (logic?: LessonLogic): LessonBuilder => new LessonBuilder(library, logic);
