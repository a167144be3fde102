import { computed, effect, signal } from '@preact/signals';
import type { LabController } from '../../client/controller.ts';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import { markedStep } from '../../client/script.ts';
import type { FolderContent, ScriptLine, View, Work } from '../../lab/index.ts';
import { latestRequest } from '../../lab/drill/requests.ts';
import { mayChangeResults } from '../../lab/script/effective-input.ts';
import type { Transcript } from '../lab/terminal/transcript.ts';
import { setupOf } from './cluster-setup.ts';
import { filesIn } from './collect-files.ts';
import type { OwnFiles } from './own-files.ts';
import { prepareScriptName } from './prepare-script.ts';

interface Page {
  readonly lab: LabController;
  readonly lesson: LessonRunner | undefined;
  readonly transcript: Transcript;
  readonly ownFiles: OwnFiles | undefined;
}

/** How the learner's work differs from what was tested. */
interface Changes {
  /** Undefined if there's no folder to compare, or it's too large. */
  readonly files: boolean | undefined;
  /** See `setupOf`. */
  readonly cluster: boolean;
}

function haveChanged(before: FolderContent, now: FolderContent): boolean | undefined {
  if (before === 'too large' || now === 'too large') return before === now ? undefined : true;
  return Object.keys({ ...before, ...now }).some((path) => path !== prepareScriptName && before[path] !== now[path]);
}

/** The line at which the work was tested, or -1. A project without a test is judged by its goal. */
function testedAt(lines: readonly ScriptLine[], lastStep: string): number {
  const requested = latestRequest(lines);
  return requested >= 0 ? requested : lines.findLastIndex(({ input }) => markedStep(input, 'goal') === lastStep);
}

/**
 * Compares a project's folder and cluster with those that were tested, and hands on the files that passed. What was
 * tested is read from a replay up to that moment, so the answer is the same after Undo or a reload.
 */
export class TestedWork {
  /** Undefined without a test, and until its work has been read. */
  readonly changes = signal<Changes | undefined>(undefined);
  readonly #page: Page;
  readonly #folder: string | undefined;
  /** By the line and time of each test. */
  readonly #tested = new Map<string, Promise<Work | undefined>>();
  #latest: { readonly test: string } | undefined;

  constructor(page: Page, folder: string | undefined) {
    this.#page = page;
    this.#folder = folder;
    const { lab, lesson: runner, transcript } = page;
    const last = runner!.lesson.steps.at(-1)!.id;
    const isPassed = computed(() => runner!.resultsOf(last)?.met === true);
    const lastChange = computed(() => lab.lines.findLastIndex(({ input }) => mayChangeResults(input)));
    const tested = computed(() => testedAt(lab.lines, last));
    const [setup, terminals] = [signal(''), signal<View['terminals']>({})];
    lab.eachRun((run) =>
      run.on('view', (view) => {
        setup.value = setupOf(view);
        terminals.value = view.terminals;
      }),
    );
    effect(() => {
      // Files may have changed with an input, and at the end of a command or a job.
      void [lastChange.value, transcript.commands.value, terminals.value, setup.value];
      const [line, hasPassed] = [tested.value, isPassed.value];
      if (lab.phase.is === 'live') queueMicrotask(() => void this.#compare(line, hasPassed));
    });
  }

  async #compare(line: number, hasPassed: boolean): Promise<void> {
    const [{ lab, ownFiles }, folder] = [this.#page, this.#folder];
    const run = lab.run!;
    const now = run.lines[line]?.at;
    const test = `${line} ${now}`;
    if (test !== this.#latest?.test) this.changes.value = undefined;
    const comparison = (this.#latest = { test });
    if (now === undefined) return;
    if (!this.#tested.has(test)) this.#tested.set(test, run.work(folder, { now, lines: line + 1 }));
    const tested = await this.#tested.get(test);
    if (!tested) return void this.#tested.delete(test);
    if (comparison !== this.#latest) return;
    if (hasPassed && folder !== undefined) ownFiles!.keep(filesIn(tested, folder));
    const present = await run.work(folder);
    if (!present || comparison !== this.#latest) return;
    this.changes.value = {
      files: folder === undefined ? undefined : haveChanged(tested.files, present.files),
      cluster: setupOf(tested.view) !== setupOf(present.view),
    };
  }
}
