import { effect, signal } from '@preact/signals';
import type { LabController } from '../../client/controller.ts';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import { markedStep } from '../../client/script.ts';
import type { View } from '../../lab/index.ts';
import type { Text } from '../../lessons/text.ts';
import type { Locale } from '../words/index.ts';
import type { Announcer } from './announcer.ts';
import type { Editor } from './editor.ts';
import type { FinishedCommand, Transcript } from './transcript.ts';

interface Sources {
  readonly locale: Locale;
  readonly lab: LabController;
  readonly lesson: LessonRunner | undefined;
  readonly transcript: Transcript;
  readonly editor: Editor;
  readonly announcer: Announcer;
}

/* The rules are loaded when they are first needed. If that fails, there is no advice. */
const finishedRules = () => import('../../lessons/diagnose.ts').catch(() => undefined);
const runningRules = () => import('../../lessons/diagnose-running.ts').catch(() => undefined);

/** Gives a tip when the last command contains a known mistake, or will never finish. */
export class Advice {
  readonly tip = signal<Text | undefined>(undefined);
  readonly #page: Sources;
  /** The command that the learner was advised to interrupt. */
  #stuckCommand: string | undefined;

  constructor(page: Sources) {
    const { lab, transcript } = (this.#page = page);
    lab.eachRun((run) => {
      this.tip.value = undefined;
      run.on('line', ({ input }) => {
        if (markedStep(input, 'step') ?? markedStep(input, 'goal')) this.tip.value = undefined;
      });
      run.on('view', (view) => {
        if (lab.isReady && hasServiceCommand(view)) void this.#checkRunning();
      });
    });
    transcript.onCommand((command) => {
      if (lab.isReady) void this.#checkFinished(command);
    });
    effect(() => {
      const quote = transcript.openQuote.value;
      if (quote !== undefined) void runningRules().then((rules) => rules && this.#give(rules.openQuote(quote)));
    });
  }

  async #checkFinished(command: FinishedCommand): Promise<void> {
    const { lab, lesson, editor } = this.#page;
    const { run } = lab;
    this.#stuckCommand = undefined;
    const rules = await finishedRules();
    if (!rules || run !== lab.run) return;
    const found = rules.diagnose(command, run?.view);
    if (found && lesson?.lesson.kind === 'challenge' && rules.tellsCause(found)) this.#give(undefined);
    else this.#give(found?.message ?? editor.adviceOn(command));
  }

  async #checkRunning(): Promise<void> {
    const rules = await runningRules();
    // The command may have ended while the rules were loaded.
    const view = this.#page.lab.run?.view;
    const found = view && rules?.findStuckCommand(view);
    if (!found || found.command === this.#stuckCommand) return;
    this.#stuckCommand = found.command;
    this.#give(found.message);
  }

  #give(tip: Text | undefined): void {
    const { lesson: runner, announcer, locale } = this.#page;
    if (runner?.lesson.steps[runner.indexOf(runner.labStep)]?.unaided) return;
    this.tip.value = tip;
    if (tip) announcer.say(tip[locale].replaceAll('`', ''));
  }
}

const hasServiceCommand = ({ terminals }: View): boolean =>
  Object.values(terminals).some(({ idle, running }) => !idle && running.startsWith('docker service '));
