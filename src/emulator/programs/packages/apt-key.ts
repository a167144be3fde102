import { Failure, program, readOptions } from '../shared/options.ts';

/** Manages keys, which are plain files here: no signature is checked. */
export const main = program(function* (self) {
  const [verb = ''] = (yield* readOptions(self, '')).operands;
  yield* self.printError(
    'Warning: apt-key is deprecated. Manage keyring files in trusted.gpg.d instead (see apt-key(8)).\n',
  );

  if (verb === 'add') {
    if ((yield* self.readAll(self.stdin)) === '') throw new Failure('gpg: no valid OpenPGP data found.', 2);
    yield* self.print('OK\n');
  } else if (verb !== 'fingerprint' && verb !== 'list')
    throw new Failure(`apt-key ${verb} is not emulated by Swarmbox`);
  return 0;
});
