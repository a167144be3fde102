import { batch, computed, signal } from '@preact/signals';
import type { Fix, ServiceChange, Text } from '../../model/index.ts';
import type { Answer, Task } from '../../model/worker.ts';
import type { TwinFault } from '../../../../twin/index.ts';
import { differenceOf, emptyDraft, hasLeftoverExample, missingInput, taskOf, type Draft } from './draft.ts';
import { examples } from './examples.ts';
import { groupsOf } from './findings.ts';
import type { KeptRehearsal, Report } from './saved-draft.ts';

/** Starts a rehearsal in a worker, and returns a function that ends it. */
export type StartWorker = (task: Task, onAnswer: (answer: Answer) => void, onError: () => void) => () => void;

/** A rehearsal without a report: it's still running, or it ended early. */
export interface Attempt {
  readonly task: Task;
  /** A text says which limit the input exceeds. */
  readonly status: 'running' | 'cancelled' | 'crashed' | TwinFault | Text;
  /** Known long before the trials end. */
  readonly changes?: readonly ServiceChange[];
  readonly progress?: Extract<Answer, { trial: string }>;
}

/** A change of the draft that wasn't typed, with the state before it. */
export interface Undoable extends KeptRehearsal {
  readonly kind: 'fixed' | 'replaced' | 'exampleRemoved';
}

export type InputTab = 'stack' | 'before' | 'swarm' | 'variables';

/** The state of the rehearsal page. */
export class RehearsalSession {
  readonly draft = signal<Draft>({ ...emptyDraft, ...examples.update });
  readonly report = signal<Report | undefined>(undefined);
  readonly attempt = signal<Attempt | undefined>(undefined);
  readonly undoable = signal<Undoable | undefined>(undefined);
  readonly tab = signal<InputTab>('stack');
  /** The pane that a phone shows. */
  readonly pane = signal<'input' | 'report'>('report');
  /** The index of the selected finding. */
  readonly selected = signal<number | undefined>(undefined);
  /** The last request to bring a line or a finding into view. Each request is a new object. */
  readonly revealed = signal<{ readonly line?: number; readonly finding?: number }>({});
  /** What has changed since the rehearsal on display began. */
  readonly outdated = computed(() => {
    const task = (this.attempt.value ?? this.report.value)?.task;
    return task && differenceOf(task, taskOf(this.draft.value));
  });
  readonly #startWorker: StartWorker;
  #stopWorker: (() => void) | undefined;

  constructor(startWorker: StartWorker, kept?: KeptRehearsal) {
    this.#startWorker = startWorker;
    if (kept) this.draft.value = kept.draft;
    this.#show(kept?.report);
  }

  /** Makes sure that the page doesn't open without a report. */
  open(): void {
    if (!this.report.value) this.rehearse();
  }

  /** Takes what the visitor has typed or chosen. */
  edit(change: Partial<Draft>): void {
    const draft = { ...this.draft.value, ...change };
    batch(() => {
      this.undoable.value = undefined;
      if (!hasLeftoverExample(draft)) this.draft.value = draft;
      else this.#replace('exampleRemoved', withoutExample(draft, change));
    });
  }

  /** Replaces inputs with an example, an opened file or nothing, and rehearses the result. */
  load(change: Partial<Draft>): void {
    const draft = { ...this.draft.value, ...change };
    batch(() => {
      this.#replace('replaced', hasLeftoverExample(draft) ? withoutExample(draft, change) : draft);
      this.#stop();
      this.#show(undefined);
      this.#start();
    });
  }

  /** Edits the file and rehearses it again. An outdated report's fix would overwrite newer edits, so it's ignored. */
  applyFix({ files: [file] }: Fix): void {
    if (!file || this.outdated.value) return;
    batch(() => {
      this.#replace('fixed', { ...this.draft.value, stack: file.text });
      this.tab.value = 'stack';
      this.#start();
    });
  }

  undo(): void {
    const before = this.undoable.value;
    if (!before) return;
    batch(() => {
      this.#stop();
      this.undoable.value = undefined;
      this.draft.value = before.draft;
      this.#show(before.report);
      if (!before.report) this.#start();
    });
  }

  /** Rehearses the draft, or shows the input that it lacks. */
  rehearse(): void {
    const missing = missingInput(this.draft.value);
    batch(() => {
      this.pane.value = missing ? 'input' : 'report';
      if (missing) this.tab.value = missing;
      else this.#start();
    });
  }

  /** Ends the running rehearsal. What it has found so far stays. */
  cancel(): void {
    if (this.attempt.value?.status === 'running') this.#end('cancelled');
  }

  showLine(line: number): void {
    batch(() => {
      this.pane.value = 'input';
      this.tab.value = 'stack';
      this.revealed.value = { line };
    });
  }

  showFinding(index: number): void {
    batch(() => {
      this.pane.value = 'report';
      this.selected.value = index;
      this.revealed.value = { finding: index };
    });
  }

  #replace(kind: Undoable['kind'], draft: Draft): void {
    this.undoable.value = { kind, draft: this.draft.value, report: this.report.value };
    this.draft.value = draft;
  }

  #start(): void {
    if (missingInput(this.draft.value)) return;
    const task = taskOf(this.draft.value);
    this.#stop();
    this.attempt.value = { task, status: 'running' };
    this.#stopWorker = this.#startWorker(
      task,
      (answer) => this.#receive(answer),
      () => this.#end('crashed'),
    );
  }

  #receive(answer: Answer): void {
    const attempt = this.attempt.value!;
    if ('rehearsal' in answer) {
      this.#stop();
      this.#show({ task: attempt.task, ...answer });
    } else if ('fault' in answer) this.#end(answer.fault);
    else if ('limit' in answer) this.#end(answer.limit);
    else if ('changes' in answer) this.attempt.value = { ...attempt, changes: answer.changes };
    else this.attempt.value = { ...attempt, progress: answer };
  }

  #show(report: Report | undefined): void {
    batch(() => {
      this.attempt.value = undefined;
      this.report.value = report;
      this.revealed.value = {};
      this.selected.value = report && groupsOf(report.rehearsal).shown[0]?.[0]?.index;
    });
  }

  #end(status: Attempt['status']): void {
    this.#stop();
    this.attempt.value = { ...this.attempt.value!, status };
  }

  #stop(): void {
    this.#stopWorker?.();
    this.#stopWorker = undefined;
  }
}

/** Removes an example's running version and variables, and its file name if `change` replaces the file. */
function withoutExample(draft: Draft, change: Partial<Draft>): Draft {
  const given: Readonly<Record<string, string>> = examples.update.variables;
  const own = Object.entries(draft.variables).filter(([name, value]) => given[name] !== value);
  const { fileName } = change.stack === undefined ? draft : { ...emptyDraft, ...change };
  return { ...draft, fileName, before: '', variables: Object.fromEntries(own) };
}
