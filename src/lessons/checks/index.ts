/* Reads checks as authors write them. Pages that only run checks import `make.ts` and `library.ts` instead. */

export { allOf, namesIn, type CheckCall } from './call.ts';
export { checkSchema } from './json-schema.ts';
export { makeCheck } from './make.ts';
export { readNamedCheck } from './read.ts';
