import * as library from '../checks/definitions/index.ts';
import { LessonBuilder } from './data.ts';

/** A builder that knows every check, for lessons that arrive as data. Pages load it only for other people's courses. */
export const fullBuilder = (): LessonBuilder => new LessonBuilder(library);
