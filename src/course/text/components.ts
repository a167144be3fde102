/** The attributes that a tag takes. */
export interface Attributes<Required extends string = string, Optional extends string = string> {
  readonly required?: readonly Required[];
  readonly optional?: readonly Optional[];
}

export interface ComponentSpec extends Attributes {
  /** Where the tag belongs, as it follows "belongs" in a message. Absent if any prose can contain it. */
  readonly place?: string;
  /** In Markdown. */
  readonly description: string;
}

const topLevel = 'outside any other tag';
const directlyInStep = 'directly inside a <Step>';
const inStep = 'inside a <Step>';
const inExperiment = 'inside an <Experiment>';

/** The tags of a lesson's text. The parser reads them by this table, and `scripts/generate/lessons-doc.ts` documents it. */
export const components = {
  Step: {
    place: topLevel,
    required: ['id', 'title'],
    optional: ['keywords'],
    description: 'A step. `keywords` are more words for the search, separated by commas.',
  },
  Goal: {
    place: directlyInStep,
    description: 'What the learner has to achieve. In MDX, every step with checks needs one.',
  },
  Hint: {
    place: `${directlyInStep}, <Fault> or <Question>`,
    description:
      'A hint, up to two per step. The second defaults to the solution with blanks. After both, the page offers the solution. In a question, it says where to look after a wrong answer.',
  },
  Fault: {
    place: directlyInStep,
    required: ['id'],
    description: "The <Hint> and the <Why> for one of the step's [faults](lessons.md#faults-that-vary).",
  },
  Predict: {
    place: inStep,
    required: ['id'],
    optional: ['answer'],
    description:
      'Asks the learner to guess, so put it before the command that settles it. `answer` is the `id` of the correct <Option>.',
  },
  Question: {
    place: directlyInStep,
    required: ['id'],
    optional: ['answer'],
    description: "A question that must be answered correctly. List it in the step's checks as `question: ID`.",
  },
  Explain: {
    place: 'directly inside a <Step> or <Afterwards>',
    required: ['id', 'answer'],
    description:
      '[Asks why](lessons.md#ask-before-explaining) something has happened, before the text that follows says so.',
  },
  Again: {
    place: 'inside a <Predict> or <Explain>',
    optional: ['answer'],
    description: 'The question [in a second setting](lessons.md#ask-again), for learners who missed it.',
  },
  Option: {
    place: 'inside a <Predict>, <Question>, <Explain>, <Again> or <Choice>',
    required: ['id'],
    description: "A possible answer, of which a question needs at least two. In a <Choice>, it's an option's label.",
  },
  Reply: {
    place: 'inside an <Option> of an <Explain>',
    description: 'What you would say to someone who chose that answer. Every option needs one.',
  },
  Why: {
    place: 'inside a <Predict>, <Question>, <Again> or <Fault>',
    description: 'Explains the answer, or the cause. Every question and fault needs one.',
  },
  Check: {
    place: directlyInStep,
    required: ['id'],
    optional: ['unmet'],
    description:
      "Your own wording for the check with that `id`. `unmet` replaces the message shown while it doesn't hold. Without `unmet`, the wording of a `seen` or `never` check follows “See” or “Never have”.",
  },
  Caption: {
    place: directlyInStep,
    required: ['when'],
    description:
      "[A sentence below the diagram](lessons.md#captions). `when` is the `id` of one of the step's checks or `conditions`.",
  },
  Output: {
    place: inStep,
    required: ['of'],
    optional: ['file'],
    description: "Shows one of the step's `outputs`. `file` adds a button that opens that file in the editor.",
  },
  Experiment: {
    required: ['id', 'title'],
    description: "One of the lesson's [experiments](experiments.md), with its question or caption.",
  },
  Choice: { place: inExperiment, required: ['id'], description: 'Names one of its choices.' },
  Result: { place: inExperiment, required: ['id'], description: 'Names one of its results.' },
  Afterwards: { place: directlyInStep, description: 'The explanation, which appears once the step is solved.' },
  Note: {
    optional: ['kind'],
    description:
      'A callout. `kind` is `note` (the default), `careful`, `belief` (a common misconception) or `production`.',
  },
  Term: { required: ['id'], description: "Marks the first use of a term, and shows the glossary's definition." },
  Solution: { description: 'Text that stays folded until the learner opens it.' },
  Outcome: {
    description:
      'Text that would give away the result of the command above it. It unfolds when the learner has run that command.',
  },
  Still: {
    description:
      "A picture of what the step's [diagram](diagrams.md) shows. It only appears in print, without JavaScript, and on pages without a lab.",
  },
  Run: { required: ['line'], optional: ['host'], description: 'A command, like a block marked `sh run`.' },
  Recap: { place: topLevel, description: 'A summary, which appears once the last step is solved.' },
  Usage: {
    place: topLevel,
    required: ['command'],
    description: 'Describes a command for the cheat sheet. Write placeholders in capitals.',
  },
  Review: {
    place: topLevel,
    description: 'A question about this lesson, asked when the learner starts the next one on a later day.',
  },
  Answer: {
    place: 'inside a <Review> or <Experiment>',
    description: 'The answer to its question, which stays folded until the learner asks.',
  },
  TeacherNotes: { place: topLevel, description: 'Notes that appear in teaching plans and beside the slides.' },
} as const satisfies Readonly<Record<string, ComponentSpec>>;

export const isTopLevel = (name: string | null): boolean =>
  Object.entries<ComponentSpec>(components).some(([each, { place }]) => each === name && place === topLevel);

/** Text that the learner unfolds, and its label. */
export const foldingTags = ['details', 'summary'];

/** The other HTML elements that a text may contain, without attributes. */
export const htmlTags = ['b', 'br', 'code', 'em', 'i', 'kbd', 'mark', 'strong', 'sub', 'sup'];
