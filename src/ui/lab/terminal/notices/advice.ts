import { computed, effect, signal, untracked } from '@preact/signals';
import type { LabController } from '../../../../client/controller.ts';
import type { LessonRunner } from '../../../../client/lesson-runner.ts';
import { markedStep } from '../../../../client/script.ts';
import type { Terminals } from '../../../../client/terminals.ts';
import type { View } from '../../../../lab/index.ts';
import { hostOf } from '../../../../lab/script/tabs.ts';
import type { StuckCommand } from '../../../../lessons/diagnose/running.ts';
import type { Text } from '../../../../i18n/text.ts';
import type { Locale } from '../../../words/index.ts';
import type { Announcer } from '../../accessibility/announcer.ts';
import type { Editor } from '../../editor/editor.ts';
import type { FinishedCommand, Transcript } from '../transcript.ts';
import { runsDocker } from '../../../../shell/invocations.ts';

interface Sources {
  readonly locale: Locale;
  readonly lab: LabController;
  readonly lesson: LessonRunner | undefined;
  readonly terminals: Pick<Terminals, 'active'>;
  readonly transcript: Transcript;
  readonly editor: Pick<Editor, 'adviceOn'>;
  readonly announcer: Pick<Announcer, 'say'>;
}

/* The rules are loaded when they are first needed. If that fails, there is no advice. */
const finishedRules = () => import('../../../../lessons/diagnose/diagnose.ts').catch(() => undefined);
const runningRules = () => import('../../../../lessons/diagnose/running.ts').catch(() => undefined);
const lineRules = () => import('../../../../lessons/diagnose/unfinished-line.ts').catch(() => undefined);

interface ShownTip {
  readonly text: Text;
  /** For a tip about a passing state: whether that state still lasts. */
  readonly applies?: ((view: View) => boolean) | undefined;
}

/**
 * Gives a tip when a host's last command contains a known mistake, is incomplete, will never finish, waits for keys, or
 * keeps another one waiting.
 */
export class Advice {
  /** The tip for the host whose terminal is in front. */
  readonly tip = computed(() => this.#tips.value.get(this.#page.terminals.active)?.text);
  /** By host. */
  readonly #tips = signal<ReadonlyMap<string, ShownTip | undefined>>(new Map());
  readonly #page: Sources;
  /** By host, the command that the learner was advised to interrupt. */
  readonly #stuckCommands = new Map<string, StuckCommand>();
  /** By host. An explanation that arrives after the next command or step is dropped. */
  readonly #lastCommands = new Map<string, FinishedCommand>();
  /** By host, the tip about a mistake that is still there. It's shown after commands that have no tip of their own. */
  readonly #lasting = new Map<string, ShownTip>();
  /** The lab's ID of the last command before a reload, until that has had its tip again. */
  #commandToRestore: number | undefined;

  constructor(page: Sources) {
    const { lab, terminals, transcript } = (this.#page = page);
    lab.eachRun((run) => {
      this.#clear();
      run.on('line', ({ input }) => {
        if (markedStep(input, 'step') ?? markedStep(input, 'goal')) this.#clear();
        if (lab.isReady && input.type === 'terminal.input' && input.data.includes('\r'))
          void this.#explainRunning(run.view, input.terminal, 'explainTypeAhead');
      });
      run.on('message', (message) => {
        if (message.type !== 'command') return;
        this.#commandToRestore = run.origin === 'restore' && !lab.isReady ? message.id : undefined;
        const host = hostOf(message.terminal);
        const tip = this.#tips.peek().get(host);
        if (tip && !tip.applies) this.#set(host, undefined);
      });
      run.on('output', (terminal, data) => {
        if (lab.isReady && /\bdocker: (command )?not found/.test(data))
          void this.#explainRunning(run.view, terminal, 'explainMissingDocker');
      });
      let readers: readonly string[] = [];
      run.on('view', (view) => {
        const before = readers;
        readers = lab.isReady ? readingTerminals(view) : [];
        for (const terminal of readers)
          if (!before.includes(terminal)) void this.#explainRunning(view, terminal, 'explainSilentReader');
        for (const [host, tip] of this.#tips.peek()) if (tip?.applies?.(view) === false) this.#set(host, undefined);
        for (const [host, tip] of this.#lasting) if (!tip.applies?.(view)) this.#lasting.delete(host);
        if (lab.isReady && hasServiceCommand(view)) void this.#checkRunning();
      });
    });
    const check = (command: FinishedCommand): void => {
      // The rules assume that a command ran on the host whose terminal shows the tip.
      if (lab.isReady && !command.ranOn) void this.#checkFinished(command);
    };
    transcript.onCommand(check);
    effect(() => {
      const restored = transcript.commands.value.findLast(
        ({ idInLab, isReplayed }) => isReplayed && idInLab !== undefined && idInLab === this.#commandToRestore,
      );
      if (!restored) return;
      this.#commandToRestore = undefined;
      untracked(() => check(restored));
    });
    effect(() => {
      const typed = transcript.unfinishedLine.value;
      if (typed !== undefined) untracked(() => void this.#checkUnfinished(terminals.active, typed));
    });
  }

  /** Closes the tip that is showing. */
  dismiss(): void {
    const host = this.#page.terminals.active;
    if (this.#lasting.get(host)?.text === this.tip.peek()) this.#lasting.delete(host);
    this.#set(host, undefined);
  }

  get #isUnaided(): boolean {
    const { lesson: runner } = this.#page;
    return runner?.lesson.steps[runner.indexOf(runner.labStep)]?.unaided ?? false;
  }

  /** Whether the learner has to find out what's wrong with the swarm. The lab isn't asked then. */
  get #isCauseHidden(): boolean {
    const kind = this.#page.lesson?.lesson.kind;
    return kind === 'challenge' || kind === 'incident' || this.#isUnaided;
  }

  /** Whether the step itself creates a service with this very line. If that fails, it's what the step is about. */
  #isStaged({ command }: FinishedCommand): boolean {
    const { lesson: runner } = this.#page;
    const solution = runner?.lesson.steps[runner.indexOf(runner.labStep)]?.solution ?? [];
    return runsDocker(command, 'service create') && solution.includes(command.trim());
  }

  async #checkFinished(command: FinishedCommand): Promise<void> {
    const { lab, editor } = this.#page;
    const { run } = lab;
    const remaining = this.#stuckCommands.get(command.host)?.afterwards;
    this.#stuckCommands.delete(command.host);
    this.#lastCommands.set(command.host, command);
    const rules = await finishedRules();
    if (!rules || run !== lab.run) return;
    const question = this.#isCauseHidden ? undefined : rules.questionAbout(command, run?.view);
    const chain = question && (await lab.why.explain(question));
    if (question && this.#lastCommands.get(command.host) !== command) return;
    const found = rules.diagnose(command, run?.view, chain);
    if (found && rules.tellsCause(found) && (this.#isCauseHidden || this.#isStaged(command)))
      return this.#give(command.host, undefined);
    if (run?.view && found?.lasts?.(run.view))
      this.#lasting.set(command.host, { text: found.message, applies: found.lasts });
    const lasting = this.#lasting.get(command.host);
    const text = remaining ?? editor.adviceOn(command) ?? found?.message ?? lasting?.text;
    this.#give(command.host, text, text === lasting?.text ? lasting?.applies : undefined);
  }

  async #checkRunning(): Promise<void> {
    const rules = await runningRules();
    // The command may have ended while the rules were loaded.
    const view = this.#page.lab.run?.view;
    const found = view && rules?.findStuckCommand(view);
    if (!found || found.command === this.#stuckCommands.get(found.host)?.command) return;
    this.#stuckCommands.set(found.host, found);
    const chain = found.question && !this.#isCauseHidden ? await this.#page.lab.why.explain(found.question) : undefined;
    if (this.#stuckCommands.get(found.host) === found)
      this.#give(found.host, rules?.findStuckCommand(view, chain)?.message);
  }

  /** Gives a rule's tip about a terminal's command, for as long as that runs. */
  async #explainRunning(
    view: View | undefined,
    terminal: string,
    rule: 'explainTypeAhead' | 'explainMissingDocker' | 'explainSilentReader',
  ): Promise<void> {
    const before = view?.terminals[terminal];
    if (!before || before.idle) return;
    const tip = (await runningRules())?.[rule](before.running);
    const applies = (now: View | undefined): boolean =>
      isBusy(now, before.host) && now?.terminals[terminal]?.running === before.running;
    // A command that will never finish has a more useful tip.
    if (tip && applies(this.#page.lab.run?.view) && !this.#stuckCommands.has(before.host))
      this.#give(before.host, tip, applies);
  }

  async #checkUnfinished(host: string, typed: string): Promise<void> {
    const rules = await lineRules();
    const { lab, transcript } = this.#page;
    if (!rules || typed !== transcript.unfinishedLine.peek() || isBusy(lab.run?.view, host)) return;
    this.#give(host, rules.explainUnfinished(typed), (view) => !isBusy(view, host));
  }

  /** A command that is still stuck gets its tip again. */
  #clear(): void {
    this.#tips.value = new Map();
    this.#stuckCommands.clear();
    this.#lastCommands.clear();
    this.#lasting.clear();
    this.#commandToRestore = undefined;
  }

  #give(host: string, text: Text | undefined, applies?: ShownTip['applies']): void {
    const { announcer, locale } = this.#page;
    if (this.#isUnaided) return;
    const isRepeated = applies !== undefined && text?.en === this.#tips.peek().get(host)?.text.en;
    this.#set(host, text && { text, applies });
    if (text && !isRepeated) announcer.say(text[locale].replaceAll('`', ''));
  }

  #set(host: string, tip: ShownTip | undefined): void {
    this.#tips.value = new Map(this.#tips.peek()).set(host, tip);
  }
}

/** The terminals in which a command is waiting for keys. */
const readingTerminals = ({ terminals }: View): string[] =>
  Object.entries(terminals).flatMap(([name, { idle, ignoresInput }]) => (idle || ignoresInput ? [] : name));

const hasServiceCommand = ({ terminals }: View): boolean =>
  Object.values(terminals).some(({ idle, running }) => !idle && runsDocker(running, 'service', 'stack'));

export const isBusy = (view: View | undefined, host: string): boolean =>
  Object.values(view?.terminals ?? {}).some((terminal) => terminal.host === host && !terminal.idle);
