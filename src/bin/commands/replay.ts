import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { LabOptions } from '../../lab/index.ts';
import { fail, readOptions } from '../../cli/options.ts';
import { ProgressLine } from '../../cli/progress-line.ts';
import { uninterrupted } from '../../cli/uninterrupted.ts';
import { readJson } from '../../cli/read-text.ts';
import { replay, transcriptProblem, type Transcript } from '../shared/transcript.ts';

const usage = `usage: swarmbox replay [OPTIONS] FILE.json|DIR
  Replays recordings of a real swarm in the emulator, so that you can compare the two. See
  docs/contributing/recording.md.
  FILE.json         prints {"scenario", "steps": [{"i", "stdout", "stderr", "exit", "took"}],
                    "waits": [{"i", "met", "took"}]}; a command that hangs has "cut_short"
  DIR               writes each recording's result to replay/<same name>
  --out OUT         write the results to OUT/<same name> instead
  --images MODULE   a module that exports \`options: Partial<LabOptions>\` with the images that the recordings use`;

const { values, positionals } = readOptions(usage, {
  allowPositionals: true,
  options: { out: { type: 'string' }, images: { type: 'string' } },
});
const [source] = positionals;
if (!source) fail(usage);
if (!existsSync(source)) fail(`${source} doesn't exist`);

const options = values.images
  ? ((await import(resolve(values.images))) as { options: Partial<LabOptions> }).options
  : {};

const progress = new ProgressLine();

async function answer(path: string, count?: { done: number; total: number }): Promise<string> {
  progress.show(`Replaying ${basename(path)}`, count);
  const value = readJson(path);
  const problem = transcriptProblem(value);
  if (problem !== undefined) fail(`${path} isn't a swarm recording: ${problem}`);
  const transcript = value as Transcript;
  const answers = await replay(transcript, options);
  progress.clear();
  return JSON.stringify({
    scenario: transcript.scenario,
    steps: answers.filter(({ met }) => met === undefined),
    waits: answers.filter(({ met }) => met !== undefined).map(({ i, met, took }) => ({ i, met, took })),
  });
}

const save = (path: string, text: string): Promise<void> => uninterrupted(() => writeFileSync(path, text));

if (statSync(source).isDirectory()) {
  const out = values.out ?? 'replay';
  mkdirSync(out, { recursive: true });
  const names = readdirSync(source).filter((file) => file.endsWith('.json'));
  for (const [done, name] of names.entries())
    await save(join(out, name), await answer(join(source, name), { done, total: names.length }));
} else {
  const text = await answer(source);
  if (values.out) {
    mkdirSync(values.out, { recursive: true });
    await save(join(values.out, basename(source)), text);
  } else console.log(text);
}
