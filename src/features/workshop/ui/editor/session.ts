import { batch, signal } from '@preact/signals';
import type { StoredDraft } from '../../../../client/storage/stored-draft.ts';
import { outputsKey } from './changes.ts';
import { deserialize, kindOf, serialize, type Draft } from './draft.ts';
import { JobRunner, type JobWorker } from './job-runner.ts';
import { readStoredDraft } from './migrate.ts';
import type { Job, JobResult, Outputs, ParsedLesson } from './protocol.ts';

/** Milliseconds from the last keystroke until the draft is parsed. */
const typingPause = 300;

/** The lesson or exercise that an author is writing, and what is known about it. It stores every change at once. */
export class Session {
  readonly draft;
  /** The language of the preview. */
  readonly language;
  readonly stored;
  /** The latest result of the parser. */
  readonly reading = signal<JobResult | undefined>(undefined);
  /** The latest version that could be parsed. */
  readonly lesson = signal<ParsedLesson | undefined>(undefined);
  readonly outputs = signal<Outputs>({});
  readonly recording = signal<'running' | 'failed' | undefined>(undefined);
  /** It belongs to the current draft, so an edit clears it. */
  readonly proof = signal<JobResult | 'running' | undefined>(undefined);
  /** Counts the lessons that have replaced the draft. */
  readonly generation = signal(0);
  // Each has its own worker, so that a long proof never delays the list of mistakes.
  readonly #reader: JobRunner;
  readonly #recorder: JobRunner;
  readonly #prover: JobRunner;
  readonly #pageLanguage: string;
  #outputsKey: string | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param example the draft of an author who has none */
  constructor(stored: StoredDraft, example: Draft, language: string, startWorker: () => JobWorker) {
    this.stored = stored;
    this.#pageLanguage = language;
    this.draft = signal(readStoredDraft(stored.text ?? '') ?? example);
    this.language = signal(language);
    this.#reader = new JobRunner(startWorker);
    this.#recorder = new JobRunner(startWorker);
    this.#prover = new JobRunner(startWorker);
  }

  /** @param keepsCopy whether the present version becomes an earlier draft */
  edit(draft: Draft, { keepsCopy = false } = {}): void {
    this.#show(draft);
    void this.stored[keepsCopy ? 'replace' : 'save'](serialize(draft));
  }

  /** Starts on another lesson or exercise. The present one becomes an earlier draft. */
  replace(draft: Draft): void {
    void this.stored.replace(serialize(draft));
    this.#showOther(draft);
  }

  /** Swaps the present draft for an earlier one. */
  reopen(text: string): void {
    const draft = readStoredDraft(text);
    if (!draft) return;
    void this.stored.replace(text);
    this.#showOther(draft);
  }

  /** Shows what another tab has stored. */
  readonly showStored = (text: string): void => {
    const draft = deserialize(text);
    if (draft && kindOf(draft) === kindOf(this.draft.value)) this.#show(draft);
    else if (draft) this.#showOther(draft);
  };

  /** Parses the draft now. */
  read(): void {
    clearTimeout(this.#timer);
    const draft = this.draft.value;
    this.#reader.run(this.#job('read', draft), (result) =>
      batch(() => {
        this.reading.value = result;
        if (!result.lesson) return;
        this.lesson.value = result.lesson;
        this.#record(draft, outputsKey(result.lesson.data));
      }),
    );
  }

  setLanguage(language: string): void {
    if (language === this.language.value) return;
    this.language.value = language;
    this.read();
  }

  prove(): void {
    this.proof.value = 'running';
    this.#prover.run(this.#job('prove', this.draft.value), (result) => {
      this.#prover.stop();
      this.proof.value = result;
    });
  }

  cancelProof(): void {
    this.#prover.stop();
    this.proof.value = undefined;
  }

  close(): void {
    clearTimeout(this.#timer);
    for (const runner of [this.#reader, this.#recorder, this.#prover]) runner.stop();
  }

  #job(kind: Job['kind'], draft: Draft): Job {
    return { kind, draft, language: this.language.value };
  }

  #showOther(draft: Draft): void {
    batch(() => {
      this.#show(draft);
      this.language.value = this.#pageLanguage;
      this.reading.value = this.lesson.value = undefined;
      this.#record(draft, undefined);
      this.generation.value++;
    });
    this.read();
  }

  #show(draft: Draft): void {
    this.#prover.stop();
    batch(() => {
      this.draft.value = draft;
      this.proof.value = undefined;
    });
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.read(), typingPause);
  }

  /** Records the outputs unless they are up to date. The old ones stay in the preview meanwhile. */
  #record(draft: Draft, key: string | undefined): void {
    if (key === this.#outputsKey) return;
    this.#outputsKey = key;
    if (key === undefined) {
      this.#recorder.stop();
      this.outputs.value = {};
      this.recording.value = undefined;
      return;
    }
    this.recording.value = 'running';
    this.#recorder.run(this.#job('record', draft), ({ outputs }) =>
      batch(() => {
        this.outputs.value = outputs ?? {};
        this.recording.value = outputs ? undefined : 'failed';
      }),
    );
  }
}
