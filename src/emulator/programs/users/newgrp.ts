import { Failure, program, readOptions } from '../shared/options.ts';

/** Starts a shell whose user is a member of the group. */
export const main = program(function* (self) {
  const [name] = (yield* readOptions(self, '')).operands;
  if (name !== undefined && !self.space.groups.some((group) => group.name === name))
    throw new Failure(`group '${name}' does not exist`);
  return (yield* self.wait(self.spawn({ argv: ['bash'] }))).code;
});
