import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { parseUrl, sendRequest } from '../http/client.ts';
import { Failure, NotEmulated, readOptions } from '../shared/options.ts';
import type { Call } from './arguments.ts';
import { fatal, Repository, type Commit } from './repository.ts';

/** A server's answer about a repository. */
export interface Advertised {
  /** The branch that a clone checks out. */
  readonly head: string;
  readonly branches: Readonly<Record<string, Commit>>;
}

/** Gets a repository's branches from its server. It always uses https, because the lab has no SSH keys for git. */
function* fetch(self: Process, url: string): Co<Advertised> {
  const web = url.replace(/^(?:git|ssh|http):\/\/(?:git@)?|^git@([^:]+):/, (_, host?: string) =>
    host === undefined ? 'https://' : `https://${host}/`,
  );
  const address = parseUrl(`${web.replace(/\/$/, '')}/info/refs?service=git-upload-pack`);
  if (!address || !/^https:/.test(web)) return fatal(`repository '${url}' does not exist`);
  const answer = yield* sendRequest(self, address, {
    method: 'GET',
    headers: { host: address.host, 'user-agent': 'git/2.39.5' },
  });
  if (typeof answer !== 'object')
    return fatal(
      `unable to access '${web}/': ${answer === 'no such host' ? `Could not resolve host: ${address.host}` : `Failed to connect to ${address.host} port ${address.port}: Couldn't connect to server`}`,
    );
  // Any other web server sends a page. The message is that of git 2.39.
  if (answer.response.status === 200 && !answer.text.startsWith('{"head":'))
    return fatal(`${web}/info/refs not valid: is this a git repository?`);
  if (answer.response.status === 200) return JSON.parse(answer.text) as Advertised;
  throw new Failure(`remote: ${answer.text.trimEnd()}\nfatal: repository '${web}/' not found`, 128);
}

/** Saves the server's branches as remote branches. */
function keep(repository: Repository, { branches }: Advertised): void {
  for (const [name, commit] of Object.entries(branches))
    repository.set(`refs/remotes/origin/${name}`, repository.write(commit));
}

/** Prints the progress of the transfer, on a terminal only. */
function* tell(self: Process, { branches }: Advertised): Co<void> {
  if (!self.stderr.terminal) return;
  const texts = new Set(Object.values(branches).flatMap(({ files }) => Object.values(files)));
  const n = texts.size + Object.keys(branches).length;
  const size = [...texts].reduce((sum, text) => sum + text.length, 0) / 1024;
  const done = `100% (${n}/${n})`;
  yield* self.printError(
    `remote: Enumerating objects: ${n}, done.\nremote: Counting objects: ${done}, done.\nremote: Compressing objects: ${done}, done.\nremote: Total ${n} (delta 0), reused ${n} (delta 0), pack-reused 0\nReceiving objects: ${done}, ${size.toFixed(2)} KiB | ${(size * 8).toFixed(2)} KiB/s, done.\n`,
  );
}

export function* clone(self: Process, call: Call): Co<number> {
  const options = yield* readOptions(self, 'b|branch= q|quiet single-branch', {
    ...call,
    // The lab's repositories have one commit on each branch, and no submodules.
    inert: 'depth= recursive|recurse-submodules',
  });
  const [url = fatal('You must specify a repository to clone.'), place] = options.operands;
  const name =
    place ??
    url
      .replace(/\/$/, '')
      .replace(/^.*[/:]/, '')
      .replace(/\.git$/, '');
  const root = self.resolve(name).replace(/\/$/, '');
  const { files } = self.space;
  if (files.exists(root) && files.list(root).length > 0)
    fatal(`destination path '${name}' already exists and is not an empty directory.`);
  if (!options.has('q')) yield* self.printError(`Cloning into '${name}'...\n`);
  const found = yield* fetch(self, url);
  const branch = options.value('b') ?? found.head;
  if (!found.branches[branch]) fatal(`Remote branch ${branch} not found in upstream origin`);
  const repository = new Repository(self, root);
  repository.set(
    'config',
    `[core]\n\tbare = false\n[remote "origin"]\n\turl = ${url}\n\tfetch = +refs/heads/*:refs/remotes/origin/*`,
  );
  if (!options.has('q')) yield* tell(self, found);
  keep(
    repository,
    options.has('single-branch') ? { head: branch, branches: { [branch]: found.branches[branch]! } } : found,
  );
  const commit = repository.get(`refs/remotes/origin/${branch}`) ?? '';
  repository.set('HEAD', `ref: refs/heads/${branch}`);
  repository.move(commit, `clone: from ${url}`);
  repository.checkOut({}, repository.read(commit).files);
  return 0;
}

/** `git fetch` and `git pull`. The server's branches never change, so there is nothing to merge. */
export function* pull(self: Process, call: Call): Co<number> {
  // There is one remote, and it has nothing new.
  const options = yield* readOptions(self, 'q|quiet', { ...call, inert: 'all p|prune t|tags rebase ff-only' });
  const repository = Repository.of(self);
  const url = /^\s*url = (.*)$/m.exec(repository.get('config') ?? '')?.[1];
  if (url === undefined)
    return fatal(
      'No remote repository specified.  Please, specify either a URL or a\nremote name from which new revisions should be fetched.',
    );
  keep(repository, yield* fetch(self, url));
  if (call.command === 'git pull' && !options.has('q')) yield* self.print('Already up to date.\n');
  return 0;
}

/** `git push`, which can only fail: the lab's servers are read-only. */
export function* push(self: Process, call: Call): Co<number> {
  if (Repository.of(self).get('config')?.includes('[remote ')) throw new NotEmulated('pushing to a server');
  const [remote] = (yield* readOptions(self, '', { ...call, inert: 'u|set-upstream f|force' })).operands;
  return fatal(
    remote === undefined
      ? 'No configured push destination.\nEither specify the URL from the command-line or configure a remote repository using\n\n    git remote add <name> <url>\n\nand then push using the remote name\n\n    git push <name>\n'
      : `'${remote}' does not appear to be a git repository\nfatal: Could not read from remote repository.\n\nPlease make sure you have the correct access rights\nand the repository exists.`,
  );
}
