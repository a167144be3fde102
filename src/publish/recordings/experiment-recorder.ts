import { createHash } from 'node:crypto';
import type { DiskCache } from '../../course/files/disk-cache.ts';
import type { Folder } from '../../course/files/folder.ts';
import { runExperiment } from '../../course/prove/prove-experiments.ts';
import type { CombinationRun, ExperimentSpec } from '../../lessons/experiments/types.ts';
import type { LabRecordings } from '../../ui/render/site.ts';

/** Runs an experiment when a page needs it, and again only after it has changed. */
export class ExperimentRecorder {
  readonly #cache: DiskCache<CombinationRun[]> | undefined;
  readonly #run: typeof runExperiment;
  readonly #latest = new Map<string, { revision: string; runs: Promise<CombinationRun[]> }>();

  /**
   * @param cache keeps the runs for later builds
   * @param run by default, claims aren't checked, so that a preview can show why one is wrong
   */
  constructor(cache?: DiskCache<CombinationRun[]>, run = runExperiment) {
    this.#run = run;
    this.#cache = cache;
  }

  /**
   * @param folder that of its lesson, for messages
   * @throws CourseError
   */
  async runsOf(spec: ExperimentSpec, folder: Folder): ReturnType<LabRecordings['runsOf']> {
    const name = `${spec.lesson}/${spec.id}`;
    const revision = createHash('sha256').update(JSON.stringify(spec)).digest('hex').slice(0, 8);
    if (this.#latest.get(name)?.revision !== revision) {
      const runs = this.#record(name, revision, () => this.#run(spec, folder));
      this.#latest.set(name, { revision, runs });
      // Lines may have moved by the next time, so the message is not kept.
      runs.catch(() => this.#latest.delete(name));
    }
    return { revision, runs: await this.#latest.get(name)!.runs };
  }

  async #record(name: string, revision: string, run: () => Promise<CombinationRun[]>): Promise<CombinationRun[]> {
    const cached = this.#cache?.read(name, revision);
    if (cached) return cached;
    const runs = await run();
    this.#cache?.write(name, revision, runs);
    return runs;
  }
}
