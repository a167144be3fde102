/*
 * The worker of the workshop and of the rehearsal page; its name says which it is. Both need the whole emulator, and one
 * script for the two saves 2 MB in the package and in the offline copy.
 */

void (self.name === 'prove'
  ? import('../../features/workshop/worker/worker.ts')
  : import('../../features/rehearsal/model/worker.ts'));
