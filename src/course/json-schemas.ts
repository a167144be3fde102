import { z } from 'zod';
import { checkSchema } from '../lessons/checks/index.ts';
import { actionSchemas } from '../lessons/notation/action-schemas.ts';
import { checkSchemas, goalFields } from './lab/checks.ts';
import { challengeLab, challengeTests, courseFile, lessonLab, lessonTests } from './lab/schemas.ts';

const convert = (schema: z.core.$ZodType): Record<string, unknown> =>
  z.toJSONSchema(schema, { target: 'draft-7', io: 'input' });

/** A schema for use inside another. */
function nested(schema: z.core.$ZodType): Record<string, unknown> {
  const { $schema: _, ...rest } = convert(schema);
  return rest;
}

/** The JSON Schemas that give editors completion for a course's YAML, by their file name in `public/schemas/`. */
export function jsonSchemas(): Record<string, unknown> {
  const named = checkSchema(Object.fromEntries(Object.entries(goalFields).map(([key, field]) => [key, nested(field)])));
  const command = { type: 'string', description: 'A command to run on the first host.' };
  return {
    'course.json': convert(courseFile),
    'lesson.json': convert(lessonLab),
    'lesson-tests.json': convert(lessonTests),
    'challenge.json': convert(challengeLab),
    'challenge-tests.json': convert(challengeTests),
    'common.json': {
      $schema: 'http://json-schema.org/draft-07/schema#',
      definitions: {
        action: { anyOf: [command, ...Object.values(actionSchemas).map(nested)] },
        check: { anyOf: [named, ...Object.values(checkSchemas).map(nested)] },
      },
    },
  };
}
