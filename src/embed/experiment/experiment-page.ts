import type { Micros } from '../../client/phase.ts';
import type { SavedLab } from '../../client/storage/saved-lab.ts';
import type { DiagramName, Focus } from '../../lab/index.ts';
import type { WhyQuestion } from '../../lab/why/types.ts';
import type { FrameFiles } from '../../ui/embedded/frame-page.ts';
import type { ShownExperiment } from '../../ui/experiment/shown-experiment.ts';
import type { Locale } from '../../ui/words/index.ts';

/** What an experiment's frame passes to its script: JSON in the element `frame`. */
export interface ExperimentPage {
  locale: Locale;
  experiment: ShownExperiment;
  /** The folder of its runs, below `embed/v1/`. */
  runs: string;
  /** Changes with its runs. */
  revision: string;
  files: FrameFiles;
}

/** What the figure passes to the lab's script, which defines the function `swarmboxTakeOver`. */
export interface TakeOverOptions {
  readonly locale: Locale;
  readonly lab: SavedLab;
  /** The moment from which the figure told its times. */
  readonly origin: Micros;
  /** If there is one, the lab is paused and answers it. Closing the answer leads back. */
  readonly question: WhyQuestion | undefined;
  readonly diagram: DiagramName;
  readonly focus: Focus | undefined;
  readonly onBack: () => void;
  readonly worker: Promise<Worker>;
  readonly startWorker: () => Promise<Worker>;
}
