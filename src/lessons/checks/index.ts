/* Reads checks as authors write them. Pages that only run checks import `make.ts` and `definitions` instead. */

export { allOf, callOf, type CheckCall } from './call.ts';
export { makeCheck } from './make.ts';
export { checkSchema } from './reading/json-schema.ts';
export { readNamedCheck } from './reading/read.ts';
