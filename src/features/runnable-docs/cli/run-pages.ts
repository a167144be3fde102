import type { Block } from '../../../blocks/page.ts';
import type { Micros } from '../../../emulator/sim/index.ts';
import { advanceTo, createLab, runCommand, type View } from '../../../lab/index.ts';
import type { Cluster } from '../../../blocks/cluster.ts';
import type { Page } from '../../../blocks/commands.ts';
import { isDiscouraged } from '../../../blocks/prose.ts';
import { BlockRunner, type Job, type Result } from '../model/runner.ts';
import { quoted } from '../../../shell/shell-word.ts';
import { second } from '../../../lab/time.ts';
import type { HostFile } from './host-files.ts';

/** Runs all blocks in order on a new lab, as fast as the machine can. */
export async function runPages(
  page: Page,
  cluster: Cluster,
  timeout: Micros,
  files: readonly HostFile[],
  onProgress?: (count: { done: number; total: number }) => void,
): Promise<Map<Block, readonly Result[]>> {
  const lab = createLab(cluster.header, { publishes: false });
  const host = cluster.header.topology.hosts[0]!.name;
  for (const file of files) lab.input({ type: 'file.write', host, ...file });
  // A checkout on Windows doesn't say which files are executable.
  const scripts = files.filter(({ path, content }) => path.endsWith('.sh') || content.startsWith('#!'));
  if (scripts.length > 0) await runCommand(lab, host, `chmod +x ${scripts.map(({ path }) => quoted(path)).join(' ')}`);
  const results = new Map<Block, readonly Result[]>();
  /** As in the dock, the view only changes when the lab advances. */
  let view: View | undefined;
  const runner = new BlockRunner<Job>(
    { send: (input) => lab.input(input), view: () => (view ??= lab.view()), now: () => lab.now },
    { finished: ({ block }, ofBlock) => results.set(block, ofBlock) },
    { formsSwarm: cluster.formsSwarm, timeout, isTest: true },
  );
  let hasNews = false;
  lab.output.subscribe((message) => {
    runner.receive(message);
    hasNews = true;
  });
  for (const block of page) if (block && !isDiscouraged(block)) runner.add({ block, page, isUnattended: true });
  const total = runner.jobs.length;
  for (runner.advance(); runner.jobs.length > 0; runner.advance()) {
    onProgress?.({ done: total - runner.jobs.length, total });
    hasNews = false;
    await advanceTo(lab, lab.now + second / 2, () => hasNews);
    view = undefined;
  }
  return results;
}
