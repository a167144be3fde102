import type { Command, Lesson } from '../../../lessons/model/schema.ts';
import type { Text } from '../../../i18n/text.ts';
import type { IncidentId } from './id.ts';
import type { Neighbors } from './neighbors.ts';

/* A generated incident, as pages, debriefs and graders see it. Texts may contain `code` in backticks. */

/** The ID of an incident's only step. The learner is paged at its mark. */
export const incidentStep = 'resolve';

/** A command that the learner could type, and what it's for. */
export interface GuidedCommand extends Required<Command> {
  readonly purpose: Text;
}

/** One way to repair a cause. */
export interface Repair {
  /** An instruction, such as "Remove the rule." */
  readonly name: Text;
  readonly commands: readonly Required<Command>[];
}

/** A cause as it was injected into this incident, with the names of its hosts and services filled in. */
export interface Fault {
  /** The ID of the cause: the name of its file in `causes/`. */
  readonly cause: string;
  /** The ID of the lesson that explains it. */
  readonly lesson: string;
  /** The debrief's headline: "A firewall rule cut one node off the overlay network". */
  readonly title: Text;
  /** The event, for the timeline: "A firewall rule on swarm-worker2 starts to drop UDP port 4789." */
  readonly event: Text;
  /** The ID of the set-up's command at which it begins. Undefined if all faults begin together. */
  readonly startedBy?: string | undefined;
  /** Another stack that causes it, and the path of that stack's file on the manager. */
  readonly causingStack?: { readonly name: string; readonly file: string };
  /** Why that leads to the symptom. */
  readonly explanation: Text;
  readonly prevention: Text;
  /** Where to look, and what is broken. The third hint is the first repair. */
  readonly hints: readonly [where: Text, what: Text];
  /** The shortest diagnosis. The output of its last command contains the evidence. */
  readonly diagnosis: readonly [GuidedCommand, ...GuidedCommand[]];
  /** Matches a line of output that reveals the cause, whichever command printed it. */
  readonly evidence: RegExp;
  readonly repairs: readonly [Repair, ...Repair[]];
}

/** A colleague's message. It describes the symptom, never the cause. */
export interface Report {
  readonly author: Text;
  readonly team: Text;
  readonly text: Text;
}

export interface Incident {
  readonly id: IncidentId;
  /** Names the symptom only. */
  readonly title: Text;
  readonly report: Report;
  /** What everyone on call knows about the application: its services, its address and where its files are. */
  readonly briefing: Text;
  /** One to three, in the order in which a request meets them. */
  readonly faults: readonly [Fault, ...Fault[]];
  /** The answers to "What was the cause?", including those of `faults`. Empty in version 1, which doesn't ask. */
  readonly suspects: readonly Pick<Fault, 'cause' | 'title'>[];
  /** What looked suspicious but was harmless, for the debrief. */
  readonly oddities: readonly Text[];
  /** The services outside the application that have nothing to do with a fault, so that no repair removes them. */
  readonly bystanders: readonly string[];
  /** Absent in version 1. */
  readonly neighbors?: Neighbors;
  /** The name of the application's stack. */
  readonly stack: string;
  /** How many tasks each of its services usually runs, by the service's name. */
  readonly usualTasks: Readonly<Record<string, number>>;
  /** The command that deploys the application from its stack file. */
  readonly deployment: Required<Command>;
  /** The words for each check of the lesson's step, in the same order. */
  readonly conditions: readonly Text[];
  /**
   * The incident as a lesson with one step, for everything that runs lessons. Its set-up deploys the application and starts
   * the simulated users, and the step's set-up injects the faults. Both have the same inputs in every run.
   */
  readonly lesson: Lesson;
}
