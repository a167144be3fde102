import { computed, effect, signal } from '@preact/signals';
import type { LabController } from '../../client/controller.ts';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import type { Moment } from '../../client/moments.ts';
import { markedStep } from '../../client/script.ts';
import type { Timeline } from '../../client/timeline.ts';
import type { ScriptLine } from '../../lab/index.ts';
import { latestRequest } from '../../lab/drill/requests.ts';
import { mayChangeResults } from '../../lab/script/effective-input.ts';
import { effectOf } from '../../shell/command-effect.ts';
import { invocationsIn } from '../../shell/invocations.ts';
import type { Transcript } from '../lab/terminal/transcript.ts';
import { mayChangeSetup, setupOf } from './cluster-setup.ts';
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

/** What a test began with. A part is unknown if it may have changed before it could be read, as after a reload. */
interface Test {
  readonly id: string;
  readonly files: ProjectFiles | undefined;
  readonly setup: string | undefined;
}

/** The script that prepares a swarm follows the cluster, and is no work of the learner's. */
const contentOf = ({ [prepareScriptName]: _, ...files }: ProjectFiles): string =>
  JSON.stringify(Object.entries(files).sort(([a], [b]) => a.localeCompare(b)));

const mayChangeFiles = (command: string): boolean =>
  invocationsIn(command).some(({ docker, writes }) => !docker || writes.length > 0) &&
  (effectOf(command) === 'changed' || /(?:^|[\s;&|])(?:nano|vim?|sh|bash) |(?:^|[\s;&|])\.\//.test(command));

/**
 * Follows a project's folder and cluster from the moment that a test begins. It tells whether the results are still
 * about them, however they were changed, and keeps the files that passed for the next project.
 */
export class TestedFiles {
  /** Whether the folder differs from the one that the latest test had. */
  readonly haveChanged = signal(false);
  /** Whether the cluster is set up differently than in the latest test: see `setupOf`. */
  readonly hasClusterChanged = signal(false);
  /** Why the files that passed aren't kept. */
  readonly problem = signal<'tooLarge' | 'notKept' | undefined>(undefined);
  readonly #page: Page;
  readonly #folder: string | undefined;
  readonly #setup = signal('');
  #test: Test | undefined;
  #readings = 0;

  constructor(page: Page, folder: string | undefined) {
    this.#page = page;
    this.#folder = folder;
    const { lab, lesson: runner, transcript } = page;
    const last = runner!.lesson.steps.at(-1)!.id;
    const isPassed = computed(() => runner!.resultsOf(last)?.met === true);
    const lastChange = computed(() => lab.lines.findLastIndex(({ input }) => mayChangeResults(input)));
    const tested = computed(() => this.#testedAt(lab.lines, last));
    lab.eachRun((run) => {
      if (run.view) this.#setup.value = setupOf(run.view);
      run.on('view', (view) => (this.#setup.value = setupOf(view)));
    });
    effect(() => {
      void [lastChange.value, transcript.commands.value, this.#setup.value];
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
    if (line < 0) return void (this.haveChanged.value = this.hasClusterChanged.value = false);
    const files = this.#folder === undefined ? {} : await collectFiles(lab, this.#folder);
    if (!files || reading !== this.#readings) return;
    const id = `${line} ${lab.lines[line]?.at}`;
    const present = files === 'too large' ? undefined : files;
    if (this.#test?.id !== id)
      this.#test = {
        id,
        files: this.#mayHaveChangedSince(line) ? undefined : present,
        setup: this.#maySetupHaveChangedSince(line) ? undefined : this.#setup.value,
      };
    const { files: tested, setup } = this.#test;
    this.hasClusterChanged.value =
      setup === undefined ? this.#maySetupHaveChangedSince(line) : setup !== this.#setup.value;
    if (this.#folder === undefined)
      return void (this.haveChanged.value = this.#momentsSince(line).some(({ text }) => text === 'file.write'));
    this.haveChanged.value =
      tested && present ? contentOf(tested) !== contentOf(present) : this.#mayHaveChangedSince(line);
    if (!hasPassed) return;
    // Files that may have changed are still better than none.
    const passed = tested ?? (ownFiles!.passed ? undefined : present);
    if (passed) this.problem.value = ownFiles!.keep(passed) ? undefined : 'notKept';
    else if (!present) this.problem.value = 'tooLarge';
  }

  #mayHaveChangedSince(line: number): boolean {
    return this.#momentsSince(line).some(({ kind, text }) =>
      kind === 'command' ? mayChangeFiles(text) : text === 'file.write',
    );
  }

  #maySetupHaveChangedSince(line: number): boolean {
    const { run, lines } = this.#page.lab;
    // The text of a command doesn't show a join that came from a substitution.
    const hasJoined = Object.values(run?.view?.swarm?.nodes ?? {}).some(
      ({ createdAt }) => createdAt > (lines[line]?.at ?? Infinity),
    );
    return hasJoined || this.#momentsSince(line).some(({ kind, text }) => kind === 'command' && mayChangeSetup(text));
  }

  #momentsSince(line: number): Moment[] {
    return this.#page.timeline.moments().filter(({ lineCount, lastLine = lineCount }) => lastLine > line);
  }
}
