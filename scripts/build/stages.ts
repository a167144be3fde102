/* Decides which stages of the build have to run: see "From a course to a site" in docs/contributing/site.md. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CourseError } from '../../src/course/mistakes.ts';
import { publicAddress } from '../../src/publish/public-address.ts';
import { isToolkitBuilt, manifestFile, readToolkitManifest, siteFolder } from '../../src/publish/toolkit.ts';
import { hashOfInputs } from './inputs.ts';

const cacheFolder = 'node_modules/.astro/swarmbox';

/** A stage, and a note of the inputs from which it last made its result. */
class Stage {
  readonly #note: string;
  readonly inputs: string;
  readonly #result: string | URL;

  /** @param result a file that differs if something else, such as an older commit's build, has replaced the result */
  constructor(name: 'toolkit' | 'site', result: string | URL) {
    this.#note = join(cacheFolder, name);
    this.inputs = hashOfInputs(name);
    this.#result = result;
  }

  get isCurrent(): boolean {
    return existsSync(this.#note) && existsSync(this.#result) && readFileSync(this.#note, 'utf8') === this.#state();
  }

  async run(work: () => Promise<void>): Promise<void> {
    rmSync(this.#note, { force: true });
    await work();
    mkdirSync(cacheFolder, { recursive: true });
    writeFileSync(this.#note, this.#state());
  }

  #state(): string {
    return this.inputs + readFileSync(this.#result, 'utf8');
  }
}

function fail(message: string): never {
  console.error(message);
  process.exit(1);
}

/** Astro runs in a process of its own, so that this one can play the lessons meanwhile. */
async function bundle(): Promise<void> {
  console.log('Bundling the code …');
  // `npm pack --json` needs standard output for its result.
  const astro = spawn(process.execPath, ['scripts/build/astro.mjs', 'build'], { stdio: ['ignore', 2, 2] });
  process.once('exit', () => astro.kill());
  const [status] = (await once(astro, 'exit')) as [number | null];
  if (status !== 0) fail("The code couldn't be bundled.");
}

const hasAllOfToolkit = (): boolean =>
  isToolkitBuilt() &&
  existsSync('.astro/types.d.ts') &&
  readToolkitManifest().assets.every((file) => existsSync(join(siteFolder, file)));

/** @param force whether the pages are rendered even if nothing has changed */
export async function runStages(force: boolean): Promise<void> {
  const { SITE = '' } = process.env;
  const address = publicAddress(SITE);
  if (SITE !== '' && !address) fail(`SITE must start with https:// or http://, not "${SITE}"`);
  const [toolkit, site] = [new Stage('toolkit', manifestFile), new Stage('site', join(siteFolder, 'index.html'))];
  const isBundled = toolkit.isCurrent && hasAllOfToolkit();
  if (isBundled && site.isCurrent && !force && !address) return;

  try {
    await site.run(async () => {
      const bundling = isBundled ? undefined : toolkit.run(bundle);
      const { readContent, writePages } = await import('./content.ts');
      const [content] = await Promise.all([readContent(cacheFolder, toolkit.inputs), bundling]);
      await writePages({ ...content, address });
    });
  } catch (error) {
    if (error instanceof CourseError) fail(error.message);
    throw error;
  }
}
