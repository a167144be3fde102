import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { Exit, Failure, NotEmulated, oneOf, program, readOptions } from '../shared/options.ts';
import { isDirectory } from '../shared/paths.ts';
import { commitOf, pathIn, within, type Call } from './arguments.ts';
import { blame } from './blame.ts';
import { checkout, reset, restore, switchBranch } from './checkout.ts';
import { commit, config, revert } from './commit.ts';
import { diff } from './diff.ts';
import { isIgnored } from './ignore.ts';
import { log, reflog, show } from './log.ts';
import { clone, pull, push } from './remote.ts';
import { fatal, Repository } from './repository.ts';
import { stash } from './stash.ts';
import { status } from './status.ts';

/* The git commands for cloning a repository, committing changes, and reading or undoing its history. */

type Command = (self: Process, call: Call) => Co<number>;

function* init(self: Process, call: Call): Co<number> {
  const { operands, has, value } = yield* readOptions(self, 'b|initial-branch= q|quiet', call);
  const repository = new Repository(self, self.resolve(operands[0] ?? '.'));
  const again = repository.get('HEAD') !== undefined;
  if (!again) repository.set('HEAD', `ref: refs/heads/${value('b') ?? 'master'}`);
  if (!again) repository.set('config', '[core]\n\tbare = false');
  if (!has('q'))
    yield* self.print(
      `${again ? 'Reinitialized existing' : 'Initialized empty'} Git repository in ${repository.root}/.git/\n`,
    );
  return 0;
}

function* add(self: Process, call: Call): Co<number> {
  const { operands, has } = yield* readOptions(self, 'A|all u|update f|force', call);
  const repository = Repository.of(self);
  const { index, work, root } = repository;
  let ignored = '';
  const next = new Map(Object.entries(index));
  for (const operand of operands.length > 0 ? operands : has('A') || has('u') ? [root] : []) {
    const names = Object.keys(within(self, has('u') ? index : { ...index, ...work }, [operand]));
    if (names.length === 0 && !self.space.files.exists(self.resolve(operand)))
      fatal(`pathspec '${operand}' did not match any files`);
    const isSkipped = (name: string): boolean => !has('f') && !(name in index) && isIgnored(work, name);
    const named = pathIn(self, operand);
    if (named !== '' && names.every(isSkipped) && isSkipped(isDirectory(self, operand) ? `${named}/` : named))
      ignored += `${named}\n`;
    for (const name of names.filter((each) => !isSkipped(each)))
      if (work[name] === undefined) next.delete(name);
      else next.set(name, work[name]);
  }
  repository.index = Object.fromEntries(next);
  if (ignored !== '')
    throw new Failure(
      `The following paths are ignored by one of your .gitignore files:\n${ignored}hint: Use -f if you really want to add them.`,
    );
  return 0;
}

function* branches(self: Process, call: Call): Co<number> {
  const { operands, has } = yield* readOptions(self, 'a|all r|remotes show-current', call);
  const repository = Repository.of(self);
  const { branch, head = '' } = repository;
  const [name, start] = operands;
  if (has('show-current')) {
    if (branch !== undefined) yield* self.print(`${branch}\n`);
    return 0;
  }
  if (name !== undefined) {
    repository.set(
      `refs/heads/${name}`,
      (start === undefined ? head : repository.find(start)) ?? fatal(`not a valid object name: '${start ?? ''}'`),
    );
    return 0;
  }
  const all = has('a');
  if (!has('r'))
    for (const each of repository.names('refs/heads').sort())
      yield* self.print(`${each === branch ? '*' : ' '} ${each}\n`);
  if (all || has('r'))
    for (const each of repository.names('refs/remotes').sort())
      yield* self.print(`  ${all ? 'remotes/' : ''}${each}\n`);
  return 0;
}

function* remote(self: Process, call: Call): Co<number> {
  const { operands, has } = yield* readOptions(self, 'v|verbose', { ...call, stop: true });
  if (operands[0] !== undefined) throw new NotEmulated(`remote ${operands[0]}`);
  const url = /^\s*url = (.*)$/m.exec(Repository.of(self).get('config') ?? '')?.[1];
  if (url !== undefined) yield* self.print(has('v') ? `origin\t${url} (fetch)\norigin\t${url} (push)\n` : 'origin\n');
  return 0;
}

function* revParse(self: Process, call: Call): Co<number> {
  const repository = Repository.of(self);
  const { operands, has, value } = yield* readOptions(self, 'short=? abbrev-ref show-toplevel', call);
  if (has('show-toplevel')) yield* self.print(`${repository.root}\n`);
  for (const name of operands) {
    const id = commitOf(repository, name).slice(0, has('short') ? Number(value('short') || 7) : undefined);
    yield* self.print(`${has('abbrev-ref') ? (name === 'HEAD' ? (repository.branch ?? name) : name) : id}\n`);
  }
  return 0;
}

const commands: Readonly<Record<string, Command>> = {
  add,
  blame,
  branch: branches,
  checkout,
  clone,
  commit,
  config,
  diff,
  fetch: pull,
  init,
  log,
  pull,
  push,
  reflog,
  remote,
  reset,
  restore,
  'rev-parse': revParse,
  revert,
  show,
  stash,
  status,
  switch: switchBranch,
};

const invalid = (option: string): Error =>
  new Failure(`error: unknown ${option.startsWith('--') ? 'option' : 'switch'} \`${option.replace(/^--?/, '')}'`, 129);

export const main = program(function* (self) {
  try {
    // There is no pager.
    const options = yield* readOptions(self, 'C= c= v|version', { inert: 'P|no-pager', stop: true, invalid });
    for (const folder of options.values('C')) {
      if (!isDirectory(self, folder)) fatal(`cannot change to '${folder}': No such file or directory`);
      self.cwd = self.resolve(folder);
    }
    for (const setting of options.values('c')) oneOf(setting.split('=')[0]!, ['user.name', 'user.email'], '-c ');
    self.env.set('GIT_CONFIG_PARAMETERS', options.values('c').join('\n'));
    const [verb, ...args] = options.operands;
    if (options.has('v') || verb === 'version') throw new Exit('git version 2.39.5\n', 0);
    if (verb === undefined) throw new Failure('usage: git [-v | --version] [-C <path>] <command> [<args>]');
    if (!Object.hasOwn(commands, verb)) throw new Failure(`'git ${verb}' is not emulated by Swarmbox.`);
    return yield* commands[verb]!(self, { command: `git ${verb}`, args, invalid, status: 129 });
  } catch (error) {
    // Git's own errors don't begin with its name.
    throw error instanceof Failure && error.constructor === Failure
      ? new Exit(`${error.message}\n`, error.status)
      : error;
  }
});
