import type { DiagramName, Focus, Input, OwnRegistries, Topology } from '../../lab/index.ts';
import type { Control } from './controls.ts';
import type { Predicate } from '../checks/predicate.ts';
import type { Question } from './question.ts';
import type { Replacements } from './replacements.ts';
import type { StartName } from './starts.ts';
import type { Text } from '../../i18n/text.ts';

/** A command line and the host on which it runs. */
export interface Command {
  /** By default the lesson's first host. `@web` is the host that runs the first task of the service web. */
  readonly host?: string;
  /** May hold the placeholders `{worker-token}`, `{manager-token}`, `{node:web}`, `{before:web}` and `{other:web}` (see `fillLine`). */
  readonly line: string;
}

/** A command that relies on earlier ones in the same terminal. */
export interface ShellCommand extends Command {
  /** Runs first, in the same shell. It repeats what earlier commands of the text did to their terminal, such as `cd`. */
  readonly prelude?: string;
}

/** A Run button in a lesson's text, or another block that matters to its proof, with the place where its author wrote it. */
export type ShownBlock = {
  /** `aside`: the introduction or a hint. `afterwards` includes the recap. */
  readonly part: 'aside' | 'body' | 'afterwards';
  readonly file: string;
  readonly line: number;
} & (
  | {
      readonly command: ShellCommand;
      readonly fails: boolean;
      readonly isOptional: boolean;
      readonly isInContainer: boolean;
    }
  | { readonly path: string }
  /** A block of MDX that only shows commands. */
  | { readonly lacksRun: true }
  /** A `<Caption>`, by its ID. */
  | { readonly caption: string }
);

/** An action on the map: injects a fault (power, engine, link, disk, clock, registry), or ends it. */
export type MapAction = Extract<
  Input,
  { type: 'power' | 'engine' | 'link' | 'link.quality' | 'disk' | 'clock' | 'registry' }
>;

/** Waits until the predicate holds, so that the learner sees that state before the next action. */
export interface Wait {
  readonly until: Predicate;
}

/** One action of a learner: a command (a plain string runs on the first host), a wait, or another input of the lab. */
export type Action = string | ShellCommand | Wait | Exclude<Input, { type: `terminal.${string}` | 'exec' | 'mark' }>;

/** A plausible attempt that does not solve the step: a check stays unmet and explains why. */
export interface NearMiss {
  readonly actions: readonly Action[];
  /** Name of the check that must stay unmet. */
  readonly unmet: string;
  /** The message of that check. */
  readonly message?: Text;
  /** Name of the rule that explains the failed command (see `diagnose`). */
  readonly diagnosis?: string;
}

/** A claim of the lesson text about a command's output. The texts must be part of the output; `exit` is 0 by default. */
export interface Expectation {
  /** When the command runs: as the step begins, or (the default) after its solution. */
  readonly at?: 'start' | 'end';
  readonly run: string | Command;
  readonly stdout?: string;
  readonly stderr?: string;
  readonly exit?: number;
}

/** An output shown in the lesson text, recorded from a lab when the site is built. */
export interface OutputSource {
  readonly at?: 'start' | 'end';
  readonly run: string | Command;
  /** Lines to show (by default all, at most 8); the others become `…`. */
  readonly keep?: RegExp;
  /** Lines to highlight. */
  readonly mark?: RegExp;
  /** For tables: the columns to show instead of the default ones (see `table.ts`). */
  readonly columns?: readonly string[];
}

/** A step's own sentence below its diagram. `CaptionTracker` decides when it shows. */
export interface Caption<Check = Predicate> {
  /** That of the check or condition which it waits for. */
  readonly id: string;
  /** It needs no copy of the lab. */
  readonly when: Check;
  /** Plain text, with code between backticks. */
  readonly text: Text;
}

export interface Step {
  /** Never change it: stored progress refers to it. The lesson text contains it as `<Step id>`. */
  readonly id: string;
  /** A step that the lesson no longer has: its address leads to this one. */
  readonly was?: string;
  /** Whether the learner solves the step alone, at the end of a lesson: its text contains no commands. */
  readonly own?: true;
  /** Whether it can be the lesson's review task. By default, an `own` step can. */
  readonly review?: boolean;
  /** What the review page sets in turn, instead of the step itself. */
  readonly variants?: readonly Variant[];
  /** What may be wrong when it begins. The step has the fields of one of them: see `faults.ts`. */
  readonly faults?: readonly Fault[];
  /** The ID of that one. */
  readonly fault?: string;
  /** What was wrong, shown once the step is solved. Plain text, with code between backticks. */
  readonly cause?: Text;
  /** The controls that appear with this step. Earlier steps of the course hide them. */
  readonly introduces?: readonly Control[];
  readonly title: Text;
  readonly goal: Text;
  /** Performed before the step begins. */
  readonly setup?: readonly Action[];
  /** Without any, the step is solved on arrival, and its solution only prepares the later steps. */
  readonly checks: readonly Predicate[];
  /** Those that they have replaced, oldest first, each with the last version that had them: see `step-versions.ts`. */
  readonly formerChecks?: readonly { readonly version: number; readonly checks: readonly Predicate[] }[];
  /** The first hint: where to look. Hints are written in the Markdown of `exercise/markup.ts`. */
  readonly hint: Text;
  /** The author wrote none, so the first hint is made from the solution where that's possible. */
  readonly hasNoOwnHint?: true;
  /** Whether nothing helps before the solution is shown: no hints, and no advice on commands that fail. */
  readonly unaided?: true;
  readonly diagram?: DiagramName;
  readonly focus?: Focus;
  /** Of those that apply, the last is shown. They have no effect on the lab or its marks. */
  readonly captions?: readonly Caption[];
  /**
   * Whether the learner has to find a cause, which the diagram hides until the step is solved or they ask why. If it's
   * absent, the diagram does so while one of the goal's questions is open.
   */
  readonly diagnosis?: boolean;
  /** Output that shows that they have found it. From then on, the diagram shows it too. */
  readonly found?: string;
  /** The second hint; by default the solution with blanks. The third is the solution. */
  readonly secondHint?: Text;
  readonly solution: readonly Action[];
  readonly alternatives?: readonly (readonly Action[])[];
  readonly nearMisses?: readonly NearMiss[];
  readonly expects?: readonly Expectation[];
  /** For the proof: the Run buttons and named files of each language's text. */
  readonly blocks?: readonly (readonly ShownBlock[])[];
  /** By the ID in `<Predict id>`. */
  readonly predictions?: Readonly<Record<string, Question>>;
  /** By the name in `<Output of>`. */
  readonly outputs?: Readonly<Record<string, OutputSource>>;
}

/** The fields of a step that depend on its fault. The set-up and the hints include those that all faults share. */
export type Fault = Pick<
  Step,
  | 'setup'
  | 'solution'
  | 'hint'
  | 'hasNoOwnHint'
  | 'secondHint'
  | 'found'
  | 'cause'
  | 'alternatives'
  | 'nearMisses'
  | 'expects'
> & { readonly fault: string };

/** A step with other names and numbers. */
export interface Variant<VariedStep = Step> {
  /** They're already replaced in `step`, but not in the lesson's text. */
  readonly words: Replacements;
  readonly step: VariedStep;
}

/** A step that only earlier revisions of its lesson have. */
export interface RemovedStep extends Pick<Step, 'id' | 'title' | 'checks'> {
  /** The current step at which embeds, plans and learners who had reached it continue. */
  readonly replacedBy: string;
  /** Where its subject is taught now. Links to it lead there. */
  readonly movedTo?: { readonly lesson: string; readonly step: string };
}

/** A lesson that has no instructions, and tests what the learner builds. */
export interface Project {
  /** The folder on the first host that holds the learner's own files. */
  readonly folder?: string;
  /** The project whose files take the place of the author's in that folder, if the learner has passed it. */
  readonly continues?: string;
}

export interface Lesson {
  /** Name of its folder, and last part of its page's address. */
  readonly id: string;
  /**
   * Names the lesson in hand-in codes, so it never changes: a new lesson takes the next free one. Its place in the course is its
   * line in `course.yaml`.
   */
  readonly number: number;
  readonly title: Text;
  readonly minutes: number;
  /** The final lesson of the course, which may take longer than the others. */
  readonly capstone?: true;
  /** An optional lesson before the first one, which readers know as lesson 0. */
  readonly primer?: true;
  readonly project?: Project;
  /** Absent in the lessons of the course. A challenge is made into a lesson by `asLesson`, a review task by `reviewTasks`. */
  readonly kind?: 'challenge' | 'guide' | 'review' | 'incident';
  readonly start: StartName | Topology;
  /** Images and logins of registries, besides the public images that every lab has. */
  readonly own?: OwnRegistries;
  /** Performed once, before the first step. */
  readonly setup?: readonly Action[];
  /** Steps that are solved after the set-up, and that the learner never sees. Only a review task has them. */
  readonly prepared?: readonly Step[];
  readonly steps: readonly Step[];
  /** The step IDs of each earlier revision, oldest first: see `revisions.ts`. */
  readonly revisions?: readonly (readonly string[])[];
  readonly removed?: readonly RemovedStep[];
  /** The IDs under which stored progress may have the steps, in their order: those of a translation's own headings. */
  readonly translatedIds?: readonly string[];
  /** A few of its commands, shown beside its title in the list of lessons. */
  readonly highlights?: readonly string[];
  /** What a teacher can say about it. An empty line separates paragraphs. */
  readonly teacherNotes?: Text;
  /** A question about it, asked when the learner starts the next lesson on another day. */
  readonly review?: { readonly question: Text; readonly answer: Text };
}
