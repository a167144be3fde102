// @module-tag full
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { blocksOf } from './blocks.ts';
import { freePort } from '../../scripts/browser/free-port.ts';
import { withPublishedNames } from '../../src/cli/published-names.ts';
import { User } from './user.ts';

/*
 * Tests installations from the last commit, which download all packages and take minutes: a new clone, and the package
 * built for users who install it from a git address. `npm run test:full` runs them.
 */

// An installation builds the site twice, and a busy machine mustn't look like a hang.
vi.setConfig({ testTimeout: 1_800_000 });

const source = new User();
const clone = join(source.folder, 'swarmbox');
// The packages for the build come from this machine's cache.
const npm_config_cache = execFileSync('npm', ['config', 'get', 'cache'], { encoding: 'utf8' }).trim();
beforeAll(() => {
  execFileSync('git', ['clone', '--quiet', '.', clone]);
  // Like a server's repository, it has no branches of another one.
  execFileSync('git', ['-C', clone, 'remote', 'remove', 'origin']);
});
afterAll(() => source.leave());

/** The package managers in docs/start/install.md: their packages on npm, and the command that runs an installed program. */
const managers: Readonly<Record<string, { from?: string; run: string }>> = {
  npm: { run: 'npx --no --' },
  npm12: { from: 'npm@12.2.3', run: 'npx --no --' },
  pnpm: { from: 'pnpm@12.30.1', run: 'pnpm exec' },
  yarn1: { from: 'yarn@1.22.22', run: 'yarn --silent' },
  yarn4: { from: '@yarnpkg/cli-dist@4.18.1', run: 'yarn' },
};
const ways = blocksOf('docs/start/install.md').flatMap(({ where, text }) =>
  where.startsWith('git ') ? [{ name: where.slice(4), text }] : [],
);

// Each of them builds the whole package, so a commit tries npm and one of the others, unless ALL_MANAGERS is set.
const commit = execFileSync('git', ['rev-parse', '--short', 'HEAD'], { encoding: 'utf8' });
const others = ways.filter(({ name }) => name !== 'npm');
const sampled = others[Number.parseInt(commit, 16) % others.length];
const tried = ways.filter((way) => way.name === 'npm' || way === sampled || process.env['ALL_MANAGERS']);

it.each(tried)('installs from a git address with $name', async ({ name, text }) => {
  const { from, run } = managers[name] ?? { run: `${name} is no package manager:` };
  const user = new User();
  const home = join(user.folder, '../home');
  try {
    // Git uses the clone in place of the page's address.
    const address = withPublishedNames('https://git.example/you/swarmbox.git');
    writeFileSync(join(home, '.gitconfig'), `[url "file://${clone}/.git"]\n\tinsteadOf = ${address}\n`);
    expect(user.run('npm', ['init', '--yes']).status).toBe(0);
    if (from !== undefined) {
      const { status, stderr } = user.run('npm', ['install', '--prefix', home, from]);
      expect(status, stderr).toBe(0);
    }
    const places = from === undefined ? [] : [join(home, 'node_modules/.bin')];
    const PATH = [...places, user.path].join(delimiter);
    const env = { PATH, npm_config_cache, YARN_CACHE_FOLDER: join(home, 'yarn') };
    await (
      await user.type(text, user.folder, env)
    )();
    const said = user.run('sh', ['-c', `${run} swarmbox lab hostname`], env);
    expect(said.stdout, said.stderr).toContain('swarm-manager\n[exit 0');
  } finally {
    user.leave();
  }
});

it('starts in a new clone, and after others changed the packages', async () => {
  const start = async (): Promise<void> => {
    const end = await source.type(`npm start -- --port ${await freePort()}`, clone, { npm_config_cache });
    await end();
  };
  const version = (): string => readFileSync(join(clone, 'node_modules/uqr/package.json'), 'utf8');
  await start();
  const wanted = version();
  // The state after `git pull`: the lockfile contains another version than the installed one.
  await (
    await source.type('npm install uqr@0.1.2 && git checkout --quiet .', clone, { npm_config_cache })
  )();
  expect(version()).not.toBe(wanted);
  await start();
  expect(version()).toBe(wanted);
});
