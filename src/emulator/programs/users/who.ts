import type { Process } from '../../host/index.ts';
import { strftime } from '../../text/strftime.ts';
import { program, readOptions } from '../shared/options.ts';

const since = (self: Process): string => strftime('%Y-%m-%d %H:%M', self.startedAt);

/** Prints the users who are logged in. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'b|boot');
  if (options.has('b')) yield* self.print(strftime('         system boot  %F %R\n', self.host.bootedAt));
  else if (self.terminal) yield* self.print(`${self.user.name.padEnd(8)} pts/0        ${since(self)}\n`);
  return 0;
});
