import { batch, computed, effect, signal, untracked } from '@preact/signals';
import type { LabController } from '../../../client/controller.ts';
import type { LessonRunner } from '../../../client/lesson-runner.ts';
import type { Micros } from '../../../client/phase.ts';
import type { DiagramName, Focus, Still } from '../../../lab/index.ts';
import type { Illustration } from '../../../lab/why/illustration.ts';
import type { Step } from '../../../lessons/model/schema.ts';
import type { Transcript } from '../terminal/transcript.ts';
import type { LastCommand, LastCommands } from '../why/last-commands.ts';
import type { WhyState } from '../why/why-state.ts';
import { noCommand } from './diagram.ts';
import { Playback } from './playback.ts';

/** What an answer to "Why?" shows in place of the step's diagram. Without a still, it's the lab's own moment. */
type ShownIllustration = Omit<Illustration, 'at'> & {
  readonly still?: Still | undefined;
  /** The time as History told it, if the learner has pressed a moment there. */
  readonly pressed?: string;
};

interface Preset {
  readonly diagram: DiagramName | undefined;
  readonly focus: Focus | undefined;
}

/** Which diagram a page shows of its lab, and how much of it. */
export class DiagramState {
  /** The learner's own choice, which lasts until the next step. */
  readonly chosen = signal<DiagramName | undefined>(undefined);
  /** What the learner has picked in the diagram, until their next command. See `Scene.subject`. */
  readonly subject = signal<string | undefined>(undefined);
  readonly illustration = signal<ShownIllustration | undefined>(undefined);
  /** Whether the learner has asked to see the diagram before making the step's prediction. */
  readonly isUnveiled = signal(false);
  /** How many places show a diagram with its sentence now. */
  readonly viewers = signal(0);
  /** See `Scene.since`. */
  readonly since = signal<Micros | undefined>(undefined);
  readonly playback = new Playback();
  /** Whether the step's goal has a question that the learner hasn't answered correctly yet. */
  readonly awaitsAnswer;
  /** Whether the learner has yet to find a cause or an answer that a diagram would give away. */
  readonly hidesCause;
  /** The learner's latest command. If that was in another step, it keeps its time, but no request counts as its own. */
  readonly command;
  /** The diagram that the page's author has asked for, whatever the step. */
  readonly preset: DiagramName | undefined;

  readonly #lab: LabController;
  readonly #presetFocus: Focus | undefined;
  readonly #lesson: LessonRunner | undefined;
  /** The last command before the learner came to this step. */
  readonly #earlier = signal<LastCommand | undefined>(undefined);
  #momentsAsked = 0;
  readonly #watched = signal<{ diagram: DiagramName } | undefined>(undefined);

  constructor(
    lab: LabController,
    lesson: LessonRunner | undefined,
    why: WhyState,
    commands: LastCommands,
    transcript: Transcript,
    preset: Preset,
  ) {
    this.#lab = lab;
    this.#lesson = lesson;
    this.command = computed(() => {
      const [{ latest }, earlier] = [commands, this.#earlier.value];
      return latest && latest.id === earlier?.id && latest.at === earlier.at ? { ...latest, id: noCommand } : latest;
    });
    this.preset = preset.diagram;
    this.#presetFocus = preset.focus;
    this.awaitsAnswer = computed(
      () => this.step?.checks.some(({ question }) => question && !lesson!.progress.answerTo(question)?.right) ?? false,
    );
    const hasAsked = signal(false);
    this.hidesCause = computed(() => {
      const [{ step }, access] = [this, why.access.value];
      if (typeof access === 'boolean') return !access;
      if (!lesson || !step || hasAsked.value || lesson.progress.isSolved(step.id)) return false;
      const { found } = step;
      if (found && transcript.commandsIn(step.id).some(({ output }) => output.includes(found))) return false;
      return lesson.lesson.kind === 'challenge' || step.unaided === true || (step.diagnosis ?? this.awaitsAnswer.value);
    });

    effect(() => {
      void lesson?.shownStep;
      batch(() => {
        this.chosen.value = this.subject.value = undefined;
        this.isUnveiled.value = hasAsked.value = false;
        this.#earlier.value = untracked(() => commands.latest);
        this.since.value = untracked(() => commands.latest && lab.run?.now);
        this.#leaveMoment();
      });
    });
    effect(() => {
      if (why.inquiry.value) hasAsked.value = true;
      else this.illustration.value = undefined;
    });
    effect(() => {
      const diagram = this.#watched.value?.diagram;
      untracked(() => lab.run?.watch(diagram));
    });
    lab.eachRun((run) => {
      this.playback.stop();
      this.since.value = undefined;
      this.#leaveMoment();
      // The worker may be a new one.
      const stop = run.on('view', () => {
        stop();
        if (this.#watched.peek()) run.watch(this.#watched.peek()!.diagram);
      });
      run.on('message', ({ type }) => {
        if (type !== 'command' || lab.isReplaying) return;
        this.subject.value = this.illustration.value = undefined;
      });
    });
  }

  get step(): Step | undefined {
    const runner = this.#lesson;
    return runner?.lesson.steps[runner.indexOf(runner.shownStep)];
  }

  /** The diagram that someone has asked for. If nobody has, the page goes by what the lab is doing. */
  get wanted(): DiagramName | undefined {
    const { step } = this;
    // Even without details, a diagram of the learner's choice could show what is wrong.
    // In a challenge, so could the diagram's name.
    if (this.hidesCause.value)
      return (this.#lesson?.lesson.kind !== 'challenge' && step && (this.preset ?? step.diagram)) || 'replicas';
    return this.illustration.value?.diagram ?? this.chosen.value ?? this.preset ?? step?.diagram;
  }

  /** What the author wants the diagram to be about. */
  get focus(): Focus | undefined {
    return this.#presetFocus?.length ? this.#presetFocus : this.step?.focus;
  }

  choose(diagram: DiagramName): void {
    batch(() => {
      this.illustration.value = undefined;
      this.chosen.value = diagram;
    });
  }

  /** Shows a service's replicas as they were at an earlier moment. The lab stays in the present. */
  async showMoment(at: Micros, service: string, pressed: string): Promise<void> {
    const { run } = this.#lab;
    const asked = ++this.#momentsAsked;
    const still = await run?.still('replicas', at);
    if (still && asked === this.#momentsAsked && this.wanted === 'history')
      this.illustration.value = { diagram: 'replicas', subject: service, still, pressed };
  }

  #leaveMoment(): void {
    if (this.illustration.peek()?.pressed !== undefined) this.illustration.value = undefined;
  }

  /** Has the lab send a diagram's details until the returned function is called. */
  watch(diagram: DiagramName): () => void {
    const own = (this.#watched.value = { diagram });
    return () => {
      if (this.#watched.peek() === own) this.#watched.value = undefined;
    };
  }
}
