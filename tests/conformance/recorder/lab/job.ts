import type { Cgroup } from '../cgroups.ts';
import type { StagedImage } from '../image.ts';
import type { Scenario } from '../scenario.ts';
import type { RecordedTranscript } from '../transcript.ts';

/** The laptop kit, whose hosts take the place of the recorder's own. */
export interface Kit {
  folder: string;
  /** The folder with the client's plugins. */
  plugins: string;
  /** The preloaded image that becomes the base image of the kit's Dockerfile. */
  dind: string;
}

/** Record a scenario, or complete an image set: build and push some images, then pull some and save the engine's store. */
export type Task = { scenario: Scenario; kit?: Kit } | { build: StagedImage[]; preload: string[] };

/** What the recorder asks of the lab in its sandbox. */
export interface Job {
  task: Task;
  /** The folders of the engine, of the image set, and for the hosts' disks. */
  engine: string;
  images: string;
  disks: string;
  /** Where to create the hosts' cgroups. In User-mode Linux, the lab chooses. */
  cgroups?: Cgroup[];
}

export interface JobResult {
  transcript?: RecordedTranscript;
  error?: string;
}
