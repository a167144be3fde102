import { batch, computed, signal } from '@preact/signals';
import type { Fix, ServiceChange, Text } from '../../model/index.ts';
import type { Comparison } from '../../model/convert/compare/index.ts';
import type { Language } from '../../../../i18n/text.ts';
import type { ConvertAnswer } from '../../model/project/convert-project.ts';
import type { Answer, AnyAnswer, AnyTask, CompareTask, Task } from '../../model/worker.ts';
import type { TwinFault } from '../../../../twin/index.ts';
import { differenceOf, emptyDraft, finishedConversion, hasLeftoverExample, isBlank, missingInput } from './draft.ts';
import { needsConversion, projectOf, taskOf, type Compose, type Draft } from './draft.ts';
import { examples } from './examples.ts';
import { groupsOf } from './findings.ts';
import { pathsOf, seemsCompose, stackAsProject } from './kinds.ts';
import type { KeptRehearsal, Report } from './saved-draft.ts';

/** Starts a task in a worker, and returns a function that ends it. */
export type StartWorker = (task: AnyTask, onAnswer: (answer: AnyAnswer) => void, onError: () => void) => () => void;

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

export type InputTab = 'stack' | 'files' | 'before' | 'swarm' | 'variables';

/** The state of the rehearsal page. */
export class RehearsalSession {
  readonly draft = signal<Draft>(emptyDraft);
  /** Undefined unless a conversion is running, was cancelled, or its worker has failed. */
  readonly converting = signal<'running' | 'cancelled' | 'crashed' | undefined>(undefined);
  /** That of the rehearsed stack file with its project; undefined until it's known. */
  readonly comparison = signal<Comparison | 'cancelled' | 'crashed' | undefined>(undefined);
  readonly report = signal<Report | undefined>(undefined);
  readonly attempt = signal<Attempt | undefined>(undefined);
  readonly undoable = signal<Undoable | undefined>(undefined);
  readonly tab = signal<InputTab>('stack');
  /** The path of the file that the tab of files shows. */
  readonly file = signal<string | undefined>(undefined);
  /** The pane that a phone shows. */
  readonly pane = signal<'input' | 'report'>('report');
  /** The index of the selected finding. */
  readonly selected = signal<number | undefined>(undefined);
  /** The last request to bring a line or a finding into view. Each request is a new object. */
  readonly revealed = signal<{ readonly line?: number; readonly finding?: number }>({});
  /** What has changed since the rehearsal on display began. */
  readonly outdated = computed(() => {
    const draft = this.draft.value;
    if (draft.conversion && needsConversion(draft)) return 'settings';
    const task = (this.attempt.value ?? this.report.value)?.task;
    return task && differenceOf(task, taskOf(draft));
  });
  readonly #startWorker: StartWorker;
  readonly #language: Language;
  #stopWorker: (() => void) | undefined;
  /** Ends the conversion, or the comparison that follows it. */
  #stopConverter: (() => void) | undefined;
  #compared: CompareTask | undefined;

  /** @param language that of DEPLOY.md */
  constructor(startWorker: StartWorker, kept?: KeptRehearsal, language: Language = 'en') {
    this.#startWorker = startWorker;
    this.#language = language;
    if (kept) this.draft.value = kept.draft;
    if (kept?.draft.compose) this.tab.value = 'files';
    this.#show(kept?.report);
  }

  /** Makes sure that the page doesn't open without a report. */
  open(): void {
    if (!this.report.value) this.#start();
  }

  /** Takes what the visitor has typed or chosen. */
  edit(change: Partial<Draft>): void {
    const draft = { ...this.draft.value, ...change };
    // A whole file that is pasted into the empty page needs no further press.
    if (!draft.compose && isBlank(this.draft.value.stack) && /^services:\s*\n\s+\S/m.test(change.stack ?? '')) {
      this.pane.value = 'report';
      return this.load(seemsCompose(draft.stack) && isBlank(draft.before) ? stackAsProject(draft) : draft);
    }
    batch(() => {
      this.undoable.value = undefined;
      if (!hasLeftoverExample(draft)) this.draft.value = draft;
      else this.#replace('exampleRemoved', withoutExample(draft, change));
    });
  }

  /** Replaces the inputs with an example, opened files or nothing, and rehearses the result. */
  load(draft: Draft): void {
    const old = this.draft.value;
    const change = draft.stack === old.stack ? {} : { stack: draft.stack, fileName: draft.fileName };
    batch(() => {
      const next = hasLeftoverExample(draft) ? withoutExample(draft, change) : draft;
      this.#replace('replaced', { ...next, conversion: undefined });
      // There's nothing to bring back to an empty page.
      if (differenceOf(taskOf(old), taskOf(emptyDraft)) === undefined) this.undoable.value = undefined;
      if (!draft.compose !== !old.compose) this.tab.value = draft.compose ? 'files' : 'stack';
      this.#stopAll();
      this.#show(undefined);
      this.#start();
    });
  }

  /** Changes how the project is converted, and converts it again. */
  choose(change: Partial<Compose>): void {
    batch(() => {
      this.edit({ compose: { ...this.draft.value.compose!, ...change } });
      this.#start();
    });
  }

  /** Edits the file and rehearses it again. An outdated report's fix would overwrite newer edits, so it's ignored. */
  applyFix({ files: [file] }: Pick<Fix, 'files'>): void {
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
    const { compose } = this.draft.value;
    const { draft, report } = before;
    batch(() => {
      this.#stopAll();
      if (!draft.compose !== !compose) this.tab.value = draft.compose ? 'files' : 'stack';
      this.undoable.value = undefined;
      this.draft.value = draft;
      this.#show(report);
      if (report) this.#compare();
      else this.#start();
    });
  }

  /** Rehearses the draft, or shows the input that it lacks. */
  rehearse(): void {
    const missing = missingInput(this.draft.value);
    batch(() => {
      if (missing && missing !== 'folder') return this.showTab(missing);
      this.pane.value = 'report';
      this.#start();
    });
  }

  /** Whether a rehearsal, a conversion or a comparison is running. */
  get canCancel(): boolean {
    return this.attempt.value?.status === 'running' || this.converting.value === 'running' || this.#isComparing;
  }

  get #isComparing(): boolean {
    return this.comparison.value === undefined && this.#compared !== undefined;
  }

  /** Ends whatever is running. What it has found so far stays. */
  cancel(): void {
    if (this.converting.value === 'running') this.converting.value = 'cancelled';
    if (this.#isComparing) [this.#compared, this.comparison.value] = [undefined, 'cancelled'];
    this.#stopConverter?.();
    if (this.attempt.value?.status === 'running') this.#end('cancelled');
  }

  showTab(tab: InputTab): void {
    batch(() => {
      this.pane.value = 'input';
      this.tab.value = tab;
    });
  }

  /** Opens a file of the project, or one beside the stack file. It's added if it doesn't exist. */
  showFile(path: string): void {
    const draft = this.draft.value;
    batch(() => {
      if (!pathsOf(draft).includes(path)) this.edit({ texts: { ...draft.texts, [path]: '' } });
      this.file.value = path;
      this.showTab('files');
    });
  }

  showLine(line: number): void {
    batch(() => {
      this.showTab('stack');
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
    const draft = this.draft.value;
    if (missingInput(draft)) return;
    // What a refusal is about may have been corrected in the stack file.
    const isPending =
      this.converting.value !== undefined || draft.conversion?.result.ok === false || isBlank(draft.stack);
    if (draft.compose && (isPending || needsConversion(draft))) this.#convert();
    else this.#rehearse();
  }

  #convert(): void {
    const { stack: edited, compose, engine } = this.draft.value;
    const project = projectOf(this.draft.value, this.#language)!;
    const receive = ({ result, survey }: ConvertAnswer): void => {
      const draft = this.draft.value;
      // What was typed in the meantime has to be carried over too.
      if (draft.stack !== edited) return this.#convert();
      this.converting.value = undefined;
      const made = result.ok && { stack: result.stack, compose: { ...draft.compose!, base: result.base } };
      this.draft.value = { ...draft, ...made, conversion: { result, survey, project, engine } };
      this.#show(undefined);
      this.#rehearse();
    };
    this.#stopAll();
    this.attempt.value = undefined;
    this.converting.value = 'running';
    this.#stopConverter = this.#startWorker(
      { project, base: compose!.base, edited },
      (answer) => batch(() => receive(answer as ConvertAnswer)),
      () => (this.converting.value = 'crashed'),
    );
  }

  #compare(): void {
    const draft = this.draft.value;
    if (!finishedConversion(draft)) return;
    const { project, engine } = draft.conversion!;
    if (this.#compared?.project === project && this.#compared.compared === draft.stack) return;
    this.#stopConverter?.();
    this.comparison.value = undefined;
    this.#compared = { project, engine, compared: draft.stack };
    this.#stopConverter = this.#startWorker(
      this.#compared,
      (answer) => (this.comparison.value = answer as Comparison),
      () => (this.comparison.value = 'crashed'),
    );
  }

  #rehearse(): void {
    if (this.draft.value.compose && !finishedConversion(this.draft.value)) return;
    const task = taskOf(this.draft.value);
    this.#stop();
    this.attempt.value = { task, status: 'running' };
    this.#stopWorker = this.#startWorker(
      task,
      (answer) => this.#receive(answer as Answer),
      () => this.#end('crashed'),
    );
    this.#compare();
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

  #stopAll(): void {
    this.#stop();
    this.#stopConverter?.();
    this.#stopConverter = this.#compared = undefined;
    this.converting.value = this.comparison.value = undefined;
  }
}

/** Removes an example's running version and variables, and its file name if `change` replaces the file. */
function withoutExample(draft: Draft, change: Partial<Draft>): Draft {
  const given: Readonly<Record<string, string>> = examples.update.variables;
  const own = Object.entries(draft.variables).filter(([name, value]) => given[name] !== value);
  const { fileName } = change.stack === undefined ? draft : { ...emptyDraft, ...change };
  return { ...draft, fileName, before: '', variables: Object.fromEntries(own) };
}
