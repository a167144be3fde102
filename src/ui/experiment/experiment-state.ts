import { batch, signal } from '@preact/signals';
import type { Micros } from '../../client/phase.ts';
import { RecordedRun } from '../../client/player/recorded-run.ts';
import type { SavedLab } from '../../client/storage/saved-lab.ts';
import type { DiagramName } from '../../lab/index.ts';
import { second } from '../../lab/time.ts';
import type { WhyQuestion } from '../../lab/why/types.ts';
import type { Diagram, LoadDiagram } from '../lab/diagrams/diagram.ts';
import { Player } from '../player/player.ts';
import type { Locale } from '../words/index.ts';
import type { PlayableRun } from './packed-run.ts';
import type { ShownCombination, ShownExperiment } from './shown-experiment.ts';

export interface ExperimentOptions {
  readonly experiment: ShownExperiment;
  readonly locale: Locale;
  /** The index of the combination to begin with. */
  readonly first: number;
  /** Those of the combinations that the reader has seen before. */
  readonly tried: readonly number[];
  readonly loadRun: (index: number) => Promise<PlayableRun>;
  readonly loadDiagram: LoadDiagram;
  /** Opens a lab with a terminal, and perhaps asks it a question. Rejects if the lab can't be loaded. */
  readonly takeOver: (lab: SavedLab, origin: Micros, question?: WhyQuestion) => Promise<void>;
}

/** A run is sped up to take about this long. */
const playTime = 20 * second;

/** An experiment as its reader has set it. */
export class ExperimentState {
  readonly experiment: ShownExperiment;
  readonly locale: Locale;
  readonly index;
  /** The combination that was chosen before this one. */
  readonly previous = signal<ShownCombination | undefined>(undefined);
  /** The indexes of the combinations that the reader has seen. */
  readonly tried;
  /** What is drawn. Until the chosen run has been loaded, it's the one before. */
  readonly playing = signal<{ index: number; run: PlayableRun; player: Player } | undefined>(undefined);
  readonly drawings = signal<Partial<Record<DiagramName, Diagram>>>({});
  /** Repeats what couldn't be loaded. */
  readonly retry = signal<(() => void) | undefined>(undefined);
  readonly isTakingOver = signal(false);
  readonly #options: ExperimentOptions;
  readonly #runs = new Map<number, Promise<PlayableRun>>();

  constructor(options: ExperimentOptions) {
    this.#options = options;
    this.experiment = options.experiment;
    this.locale = options.locale;
    this.index = signal(options.first);
    this.tried = signal<ReadonlySet<number>>(new Set([...options.tried, options.first]));
  }

  get combination(): ShownCombination {
    return this.experiment.combinations[this.index.value]!;
  }

  /** Loads and draws the chosen combination. */
  show(): Promise<void> {
    const index = this.index.value;
    return this.#attempt(
      async () => {
        const [run] = await Promise.all([this.#run(index), this.#loadDrawing(this.experiment.diagram)]);
        if (index !== this.index.value) return;
        const recorded = new RecordedRun(run.recording);
        const player = this.playing.value?.player ?? this.#createPlayer(recorded);
        batch(() => {
          player.load(recorded);
          this.playing.value = { index, run, player };
        });
      },
      () => void this.show(),
    );
  }

  choose(choice: number, option: string): void {
    const index = this.#indexWith(choice, option);
    if (index === this.index.value) return;
    batch(() => {
      this.previous.value = this.combination;
      this.index.value = index;
      this.tried.value = new Set([...this.tried.value, index]);
    });
    void this.show();
  }

  /** The reader is likely to pick this option. */
  prepare(choice: number, option: string): void {
    this.#run(this.#indexWith(choice, option)).catch(() => undefined);
  }

  /** Loads the diagram in which a moment of History is shown. */
  prepareMoments(): void {
    void this.#attempt(
      () => this.#loadDrawing('replicas'),
      () => this.prepareMoments(),
    );
  }

  /** Opens the cluster that is shown. The experiment's later events don't happen there. */
  async takeOver(question?: WhyQuestion): Promise<void> {
    const { run, player } = this.playing.value ?? {};
    if (!run || !player || this.isTakingOver.value) return;
    player.pause();
    const { header, lines } = run.script;
    const lab = { header, lines: lines.filter(({ at }) => at <= player.at), now: player.at };
    this.isTakingOver.value = true;
    await this.#attempt(
      () => this.#options.takeOver(lab, run.origin, question),
      () => void this.takeOver(question),
    );
    this.isTakingOver.value = false;
  }

  #createPlayer(run: RecordedRun): Player {
    const player = new Player(run, {
      locale: this.locale,
      speed: Math.max(1, Math.round((run.until - run.from) / playTime)),
      onWhy: (question) => void this.takeOver(question),
    });
    player.seek(run.until);
    return player;
  }

  #indexWith(choice: number, option: string): number {
    const wanted = this.combination.options.with(choice, option);
    return this.experiment.combinations.findIndex(({ options }) => options.every((each, i) => each === wanted[i]));
  }

  #run(index: number): Promise<PlayableRun> {
    if (!this.#runs.has(index)) {
      const loading = this.#options.loadRun(index);
      loading.catch(() => this.#runs.delete(index));
      this.#runs.set(index, loading);
    }
    return this.#runs.get(index)!;
  }

  async #loadDrawing(name: DiagramName): Promise<void> {
    if (this.drawings.peek()[name]) return;
    const draw = await this.#options.loadDiagram(name);
    this.drawings.value = { ...this.drawings.peek(), [name]: draw };
  }

  async #attempt(work: () => Promise<void>, again: () => void): Promise<void> {
    this.retry.value = undefined;
    await work().catch(() => (this.retry.value = again));
  }
}
