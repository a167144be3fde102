import type { Input, Probe, ProbeResult, View } from '../../lab/index.ts';
import type { Question } from '../model/question.ts';
import { say, type Text, type Values } from '../../i18n/text.ts';

/** The result of a check. */
export interface Judgement {
  readonly met: boolean;
  /** While the check does not hold: what is missing, with the present values. */
  readonly message?: Text;
}

/** What a check is evaluated on: the lab's present view, and the learner's answers by question. */
export interface Moment {
  readonly now: View;
  readonly answers: ReadonlyMap<Question, string>;
  /** The latest result of a predicate's `probe`; undefined until there is one. */
  readonly resultOf?: (probe: Probe) => ProbeResult | undefined;
}

/** Evaluates a check each time the lab changes. It may keep state between calls. */
export type Judge = (moment: Moment) => Judgement;

/** A named condition on the lab's view. It describes a result, never the commands that lead to it. */
export interface Predicate {
  /** Function and arguments, as in `conv(myweb,2)`. Unique within a step. */
  readonly name: string;
  /** Starts the evaluation; `start` is the view as the step begins. */
  readonly begin: (start: View) => Judge;
  /** What the learner reads instead of the words that are made from the name (see `worded`). */
  readonly words?: Text;
  /** Set for `seen` and `never`: describes to the learner what is to happen, or not. */
  readonly what?: Text;
  /** Set for `ask`: the question to the learner. */
  readonly question?: Question;
  /** Set for predicates that are made of others. */
  readonly combination?: {
    readonly type: 'both' | 'seen' | 'never' | 'lasting' | 'steady';
    readonly parts: readonly Predicate[];
    readonly seconds?: number;
  };
  /** Set for `hostFile` and `runs`: what the predicate needs to know besides the view. */
  readonly probe?: Probe;
  /** Set along with `probe`. The predicate brings this code with it, so that other lessons don't load it. */
  readonly createPolling?: (checks: readonly Predicate[], start: View, onResults: () => void) => Polling;
}

/** Probes that are due. The caller has the lab carry them out, and passes on the results, or undefined if that failed. */
export interface ProbeRequest {
  readonly probes: readonly Probe[];
  readonly resolve: (results: readonly ProbeResult[] | undefined) => void;
}

/** Keeps the results of a step's probes, and says when they should be carried out again. */
export interface Polling {
  /** Whether all results are from after the last input. */
  readonly isFresh: boolean;
  resultOf(probe: Probe): ProbeResult | undefined;
  /** The tracker calls this after each evaluation. */
  update(view: View, verdicts: readonly Judgement[]): void;
  /** Call this for each input of the lab, and without one when the command of an `exec` has ended. */
  noteInput(input?: Input): void;
  /** Call this after each change or input. Every request must be resolved, or its probes never become due again. */
  due(): ProbeRequest[];
}

/** A predicate and all those that it is made of. */
export const withParts = (predicate: Predicate): Predicate[] => [
  predicate,
  ...(predicate.combination?.parts.flatMap(withParts) ?? []),
];

export const met: Judgement = { met: true };

/** A check doesn't hold. Values that are strings are names or things to type, and are shown as code. */
export function unmet(text: Text, values: Values = {}): Judgement {
  const shown = Object.entries(values).map(([name, value]) => [
    name,
    typeof value === 'string' ? `\`${value.replaceAll('`', "'")}\`` : value,
  ]);
  return { met: false, message: say(text, Object.fromEntries(shown) as Values) };
}

/** A predicate that depends on the present view only. */
export function stateless(name: string, judge: (now: View) => Judgement): Predicate {
  return { name, begin: () => (moment) => judge(moment.now) };
}

export type Comparison = '=' | '!=' | '<' | '<=' | '>' | '>=';

const comparisons: Readonly<Record<Comparison, (a: number, b: number) => boolean>> = {
  '=': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
};

export function compare(a: number, operator: Comparison, b: number): boolean {
  return comparisons[operator](a, b);
}
