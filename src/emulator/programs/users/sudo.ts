import { waitForReplacement } from '../../bash/process.ts';
import { PASSWD, rowsOf } from '../shared/accounts.ts';
import { launch } from '../shared/launch.ts';
import { Failure, program, readOptions } from '../shared/options.ts';
import { isDirectory } from '../shared/paths.ts';

/** Runs a command as another user, without a password. */
export const main = program(function* (self) {
  const options = yield* readOptions(
    self,
    'u|user= i|login s|shell E|preserve-env H|set-home k|reset-timestamp v|validate',
    {
      // It never asks for a password.
      inert: 'n|non-interactive S|stdin',
      stop: true,
    },
  );
  const assignments: string[] = [];
  while (/^\w+=/.test(options.operands[0] ?? '')) assignments.push(options.operands.shift()!);
  const argv = options.operands.length > 0 ? options.operands : options.has('i') || options.has('s') ? ['bash'] : [];
  if (argv.length === 0) {
    if (options.has('v') || options.has('k')) return 0;
    yield* self.printError('usage: sudo -h | -K | -k | -V\nusage: sudo [-EHn] [-u user] [command [arg ...]]\n');
    return 1;
  }
  const user = self.space.users.find((u) => u.name === (options.value('u') ?? 'root'));
  if (!user) throw new Failure(`unknown user ${options.value('u')}`);
  // Debian's secure_path.
  self.env.set('PATH', '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin');
  if (!argv[0]?.includes('/') && self.which(argv[0] ?? '') === undefined)
    throw new Failure(`${argv[0]}: command not found`);
  // Debian's sudoers has env_reset.
  const env = new Map([...self.env].filter(([key]) => options.has('E') || /^(PATH|TERM|SHELL|LANG|LC_\w+)$/.test(key)));
  const home = rowsOf(self.space.files, PASSWD).find(([name]) => name === user.name)?.[5] ?? '/';
  if (!options.has('E') || options.has('H')) env.set('HOME', home);
  env.set('USER', user.name).set('LOGNAME', user.name).set('SUDO_USER', self.user.name);
  for (const [key = '', value = ''] of assignments.map((word) => word.split(/=(.*)/s))) env.set(key, value);
  const cwd = options.has('i') && isDirectory(self, home) ? home : self.cwd;
  const child = yield* launch(self, 'sudo', argv, { user, env, cwd });
  return typeof child === 'number' ? child : (yield* waitForReplacement(self, child)).code;
});
