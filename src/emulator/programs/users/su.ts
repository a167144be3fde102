import { Errno } from '../../host/index.ts';
import { PASSWD, rowsOf } from '../shared/accounts.ts';
import { Failure, program, readOptions } from '../shared/options.ts';
import { readSecret } from '../shared/prompt.ts';

/** `su [-] [USER] [-c COMMAND]`: root needs no password, and no other user has a valid one. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'l|login c|command= s|shell= m|p|preserve-environment', {
    args: self.argv.slice(1).map((word) => (word === '-' ? '-l' : word)),
  });
  const login = options.has('l');
  const [name = 'root'] = options.operands;
  const user = self.space.users.find((each) => each.name === name);
  if (!user)
    throw new Failure(`user ${name} does not exist or the user entry does not contain all the required fields`);
  if (self.user.uid !== 0) {
    yield* readSecret(self, 'Password: ');
    throw new Failure('Authentication failure');
  }
  const row = rowsOf(self.space.files, PASSWD).find(([each]) => each === name) ?? [];
  const [home = '/', shell = '/bin/sh'] = row.slice(5);
  if (shell.endsWith('nologin') && !options.has('s')) {
    yield* self.print('This account is currently not available.\n');
    return 1;
  }
  const path = options.value('s') ?? shell;
  const command = options.value('c');
  const env = options.has('m')
    ? self.env
    : new Map([...self.env, ['HOME', home], ['USER', name], ['LOGNAME', name], ['SHELL', path]]);
  const base = path.split('/').pop() ?? 'sh';
  try {
    const child = self.spawn({
      argv: command === undefined ? (login ? [path, '-l'] : [path]) : [path, '-c', command],
      env,
      user,
      ...(login ? { cwd: self.space.files.exists(home) ? home : '/' } : {}),
    });
    return (yield* self.wait(child)).code;
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    throw new Failure(`failed to execute ${path}: ${error.message} (${base})`, 127);
  }
});
