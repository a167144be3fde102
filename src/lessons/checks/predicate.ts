import type { Input, Probe, ProbeResult, View } from '../../lab/index.ts';
import type { Question } from '../model/question.ts';
import { say, type FilledText, type Text, type Values } from '../../i18n/text.ts';
import type { CheckCall } from './call.ts';

/** The result of a check. */
export interface Judgement {
  readonly met: boolean;
  /** While the check does not hold: what is missing, with the present values. */
  readonly message?: Text;
  /** It isn't tried until the step's other checks hold, so it says nothing about what is wrong. */
  readonly waitsForOthers?: true;
  /** For a drill that the learner has asked for. It's empty while the drill is under way. */
  readonly result?: ProbeResult | undefined;
  /** If the message blames a service: the one that Why? can say more about, and the message without that cause. */
  readonly stuck?: { readonly serviceId: string | undefined; readonly symptom: Text };
  /** That result is of an earlier design. */
  readonly isOutdated?: boolean;
  /** If so, the verdict on that design. */
  readonly asTested?: Judgement;
  /** The drill deployed something in its copy that the lab itself doesn't run. */
  readonly isUndeployed?: boolean;
}

/** What a check is evaluated on: the lab's present view, and the learner's answers by question. */
export interface Moment {
  readonly now: View;
  readonly answers: ReadonlyMap<Question, string>;
  /** The latest result of a predicate's `probe`; undefined until there is one. */
  readonly resultOf?: (probe: Probe) => ProbeResult | undefined;
  /** The probe of another check of the step, by that check's name. */
  readonly probeOf?: (name: string) => Probe | undefined;
}

/** Evaluates a check each time the lab changes. It may keep state between calls. */
export type Judge = (moment: Moment) => Judgement;

/** A named condition on the lab's view. It describes a result, never the commands that lead to it. */
export interface Predicate {
  /** Identifies it within its step, as in `service.mode(web,global)`. */
  readonly name: string;
  /** Starts the evaluation; `start` is the view as the step begins. */
  readonly begin: (start: View) => Judge;
  /** The goal that the learner reads. */
  readonly words?: Text;
  /** Set for `seen` and `never`, if their author has described what is to happen, or not. `words` includes it. */
  readonly what?: Text;
  /** Set for the checks that have a subject: the data from which it can be created again. */
  readonly call?: CheckCall;
  /** Absent if no command can tell whether it holds, as for checks that watch requests or the past. */
  readonly onRealSwarm?: RealCondition;
  /** The IDs of the lessons that teach what it takes. */
  readonly taughtIn?: readonly string[];
  /** The ID of the lesson that first asked for it, if this step only keeps it. */
  readonly promisedIn?: string;
  /** It guards against a rare mistake, so the page only lists it while it's what keeps the step unsolved. */
  readonly isQuiet?: true;
  /** Time alone can make it hold, so it postpones a rest of the lab's clock. */
  readonly measuresTime?: true;
  /** The version of its step's checks that added it: see `model/step-versions.ts`. */
  readonly since?: number;
  /** Set for `ask`: the question to the learner. */
  readonly question?: Question;
  /** Set for predicates that are made of others. */
  readonly combination?: {
    readonly type: 'both' | 'seen' | 'never' | 'once' | 'lasting' | 'steady';
    readonly parts: readonly Predicate[];
    readonly seconds?: number;
  };
  /** Set for checks on a host's files and on commands: what the predicate needs to know besides the view. */
  readonly probe?: Probe;
  /** Set if it can do without its probe, as it must where it's watched over time. It then infers what it can. */
  readonly isProbeOptional?: true;
  /** For a drill, the author's best result. */
  readonly best?: { readonly of: 'noticed' | 'lost'; readonly n: number };
  /** For a check that looks at what a drill has left behind, the name of that drill's check. */
  readonly followsDrill?: string;
  /** Set along with `probe`. The predicate brings this code with it, so that pages without a lesson don't load it. */
  readonly createPolling?: (checks: readonly Predicate[], start: View, onResults: () => void) => Polling;
}

/** A test that a manager can run, on a real swarm and in the emulator alike. */
export interface RealCondition {
  /** Succeeds while the check holds. */
  readonly command: string;
  /** For how many seconds it has to hold. */
  readonly lasting?: number;
  /** It also succeeds in some states in which the check doesn't hold. So a solution can wait for it, but it proves nothing. */
  readonly isPartial?: true;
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
  due(drillsAtOnce?: number): ProbeRequest[];
}

/** A predicate and all those that it is made of. */
export const withParts = (predicate: Predicate): Predicate[] => [
  predicate,
  ...(predicate.combination?.parts.flatMap(withParts) ?? []),
];

/** Whether a predicate can only be judged with the results of a probe. */
export const needsProbe = (predicate: Predicate): boolean =>
  withParts(predicate).some(({ probe, isProbeOptional }) => probe && !isProbeOptional);

export const met: Judgement = { met: true };

/** A goal or message with its values. Those that are strings are names or things to type, and are shown as code. */
export function sentence(template: Text, values: Values = {}): FilledText {
  const shown = Object.entries(values).map(([name, value]) => [
    name,
    typeof value === 'string' ? `\`${value.replaceAll('`', "'")}\`` : value,
  ]);
  return Object.defineProperty(say(template, Object.fromEntries(shown) as Values), 'isSentence', { value: true });
}

export const unmet = (template: Text, values?: Values): Judgement => ({
  met: false,
  message: sentence(template, values),
});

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

/** What a value has to be, such as `['>=', 2]`. */
export type Compared<T = number> = readonly [operator: Comparison, value: T];

export const satisfies = (have: number, [operator, want]: Compared): boolean => comparisons[operator](have, want);
