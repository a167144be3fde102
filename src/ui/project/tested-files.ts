import { computed, effect, signal } from '@preact/signals';
import type { LabController } from '../../client/controller.ts';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import { markedStep } from '../../client/script.ts';
import type { Timeline } from '../../client/timeline.ts';
import type { ScriptLine } from '../../lab/index.ts';
import { latestRequest } from '../../lab/drill/requests.ts';
import { mayChangeResults } from '../../lab/script/effective-input.ts';
import { effectOf } from '../../shell/command-effect.ts';
import { invocationsIn } from '../../shell/invocations.ts';
import type { Transcript } from '../lab/terminal/transcript.ts';
import { collectFiles } from './collect-files.ts';
import type { OwnFiles, ProjectFiles } from './own-files.ts';
import { prepareScriptName } from './prepare-script.ts';

interface Page {
  readonly lab: LabController;
  readonly lesson: LessonRunner | undefined;
  readonly timeline: Timeline;
  readonly transcript: Transcript;
  readonly ownFiles: OwnFiles | undefined;
}

/** The script that prepares a swarm follows the cluster, and is no work of the learner's. */
const contentOf = ({ [prepareScriptName]: _, ...files }: ProjectFiles): string =>
  JSON.stringify(Object.entries(files).sort(([a], [b]) => a.localeCompare(b)));

const mayChangeFiles = (command: string): boolean =>
  invocationsIn(command).some(({ docker, writes }) => !docker || writes.length > 0) &&
  (effectOf(command) === 'changed' || /(?:^|[\s;&|])(?:nano|vim?|sh|bash) |(?:^|[\s;&|])\.\//.test(command));

/**
 * Follows a project's folder from the moment that a test begins. It tells whether the results are still about the
 * learner's files, however those were changed, and keeps the files that passed for the next project.
 */
export class TestedFiles {
  /** Whether the folder differs from the one that the latest test had. */
  readonly haveChanged = signal(false);
  /** Why the files that passed aren't kept. */
  readonly problem = signal<'tooLarge' | 'notKept' | undefined>(undefined);
  readonly #page: Page;
  readonly #folder: string;
  /** The line that began the latest test. Its files are unknown if they may have changed before they could be read. */
  #test: { readonly id: string; readonly files: ProjectFiles | undefined } | undefined;
  #readings = 0;

  constructor(page: Page, folder: string) {
    this.#page = page;
    this.#folder = folder;
    const { lab, lesson: runner, transcript } = page;
    const last = runner!.lesson.steps.at(-1)!.id;
    const isPassed = computed(() => runner!.resultsOf(last)?.met === true);
    const lastChange = computed(() => lab.lines.findLastIndex(({ input }) => mayChangeResults(input)));
    const tested = computed(() => this.#testedAt(lab.lines, last));
    effect(() => {
      void [lastChange.value, transcript.commands.value];
      const [line, hasPassed] = [tested.value, isPassed.value];
      if (lab.phase.is === 'live') queueMicrotask(() => void this.#read(line, hasPassed));
    });
  }

  /** A project without a test is judged by its goal. */
  #testedAt(lines: readonly ScriptLine[], lastStep: string): number {
    const requested = latestRequest(lines);
    return requested >= 0 ? requested : lines.findLastIndex(({ input }) => markedStep(input, 'goal') === lastStep);
  }

  async #read(line: number, hasPassed: boolean): Promise<void> {
    const { lab, ownFiles } = this.#page;
    const reading = ++this.#readings;
    if (line < 0) return void (this.haveChanged.value = false);
    const files = await collectFiles(lab, this.#folder);
    if (!files || reading !== this.#readings) return;
    const id = `${line} ${lab.lines[line]?.at}`;
    const present = files === 'too large' ? undefined : files;
    if (this.#test?.id !== id) this.#test = { id, files: this.#mayHaveChangedSince(line) ? undefined : present };
    const { files: tested } = this.#test;
    this.haveChanged.value =
      tested && present ? contentOf(tested) !== contentOf(present) : this.#mayHaveChangedSince(line);
    if (!hasPassed) return;
    // Files that may have changed are still better than none.
    const passed = tested ?? (ownFiles!.passed ? undefined : present);
    if (passed) this.problem.value = ownFiles!.keep(passed) ? undefined : 'notKept';
    else if (!present) this.problem.value = 'tooLarge';
  }

  #mayHaveChangedSince(line: number): boolean {
    return this.#page.timeline
      .moments()
      .filter(({ lineCount, lastLine = lineCount }) => lastLine > line)
      .some(({ kind, text }) => (kind === 'command' ? mayChangeFiles(text) : text === 'file.write'));
  }
}
