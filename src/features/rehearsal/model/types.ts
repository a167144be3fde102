import type { UpdateState } from '../../../emulator/api/index.ts';
import type { Text } from '../../../i18n/text.ts';
import type { EngineChoice, Script } from '../../../lab/index.ts';
import type { Beside } from './supply/beside.ts';

export type { Text };

/** A line of a stack file. */
export interface Place {
  readonly file: string;
  /** Counted from 1. */
  readonly line: number;
}

/** A stack file. */
export interface StackFile {
  /** Its name without folders. */
  readonly name: string;
  readonly text: string;
}

/** What `docker stack deploy` reads. */
export interface Stack {
  /** In the order of `--compose-file`: later files complete the earlier ones. */
  readonly files: readonly StackFile[];
  /** The folder of the first file. */
  readonly beside?: Beside;
}

/** What a rehearsal takes for granted. Each can be chosen. */
export interface Assumptions {
  /** Hosts of the swarm, and how many of them are managers; only where none is given. */
  readonly hosts: number;
  readonly managers: number;
  /** Processors and gigabytes of each host. */
  readonly cpus: number;
  readonly memory: number;
  /** Seconds from the start of an own image until it answers. */
  readonly startsIn: number;
}

export interface RehearsalInput {
  /** The name of the stack. */
  readonly name: string;
  /** Whether the user stated the name. Otherwise it may be a default, and the real stack may have another. */
  readonly isNameStated?: boolean;
  readonly stack: Stack;
  /** A stack that runs already when this one is deployed. */
  readonly before?: Stack;
  /** The variables of the shell that deploys it. */
  readonly variables?: Readonly<Record<string, string>>;
  /** What `twinLine` of `src/twin` prints on the real swarm; without it, the swarm is empty. */
  readonly swarm?: string;
  /** 29 by default. The nodes of an imported swarm keep their own versions, if its description has them. */
  readonly engine?: EngineChoice;
  /** The services that get a new image in the release after a first deployment. By default, those with the app's own images. */
  readonly release?: readonly string[];
  /** Keeps free-form values, and so passwords, in the report and its scripts. */
  readonly showValues?: boolean;
  /** What the user has stated. The others are guesses. */
  readonly assumptions?: Partial<Assumptions>;
  /** Deploys with `--prune`, which removes the stack's services that the files no longer have. */
  readonly prune?: boolean;
  /** Leaves out a first deployment's next release, broken releases and losses, which take most of the time. */
  readonly onlyChanges?: boolean;
  /** Offers no fixes, which saves the time for rehearsing them. */
  readonly skipFixes?: boolean;
  /** Called as soon as it is known what the deployment changes, with Docker's error if it refuses it. */
  readonly onChanges?: (changes: readonly ServiceChange[], refusal: string | undefined) => void;
  /** Called before each of the trials that follow. */
  readonly onProgress?: (progress: Progress) => void;
}

/** The trial that begins, and how many have ended. */
export interface Progress {
  readonly trial: TrialName;
  readonly done: number;
  readonly total: number;
}

/** What happened to a value that the report hides. */
export interface HiddenChange {
  /** The name of the variable, label or option; absent if the field is a single value, such as a command. */
  readonly key?: string;
  readonly change: 'added' | 'changed' | 'removed';
}

/** A changed field of a service. */
export interface FieldChange {
  /** As the stack file has it: `deploy.replicas`. */
  readonly field: string;
  /** Absent: it was not set. */
  readonly from?: string;
  /** Absent: it is no longer set. */
  readonly to?: string;
  /** Present if the field is free-form. Then `from` and `to` have `…` in place of its values. */
  readonly hidden?: readonly HiddenChange[];
  /** Whether a change of this field replaces tasks. */
  readonly restarts: boolean;
  readonly place?: Place | undefined;
}

/** What a deployment does to one service. */
export interface ServiceChange {
  /** Its name in the stack file. */
  readonly service: string;
  /**
   * `unreached`: Docker stopped before its turn. A running service that the files don't have is `left`, or with `--prune`,
   * `removed`.
   */
  readonly change: 'made' | 'updated' | 'same' | 'refused' | 'unreached' | 'left' | 'removed';
  readonly fields: readonly FieldChange[];
  /** How many running tasks were replaced, of how many. */
  readonly replaced: number;
  readonly ran: number;
  /**
   * Keys of the stack file, such as `stop_grace_period`, for which an imported swarm's description can't tell whether they
   * change. Present only if no task restarts for another reason. Reports must then say "may restart" and name the keys,
   * instead of "stays as it is" or "no task restarts".
   */
  readonly mayRestart?: readonly string[];
  /**
   * Present for a job that existed before: Docker runs it again on every deployment. `change` is then `updated` even if
   * `fields` is empty, and reports must say "runs again".
   */
  readonly runsAgain?: true;
  /** The state in which its update was left, such as `paused` or `rollback_completed`; absent if it completed. */
  readonly updateState?: UpdateState;
}

/** `deploy`, `release`, `exits`, `silent`, `node NAME` or `registry`. */
export type TrialName = string;

/** How one service fared while something happened. */
export interface Availability {
  readonly service: string;
  /** The fewest containers that were ready for work at one moment, of how many before. */
  readonly fewest: number;
  readonly before: number;
  /** Seconds without one that was ready. */
  readonly without: number;
  /** Whether it was still without one at the end. */
  readonly isDown: boolean;
  /** Whether it had as many at the end as before. */
  readonly isComplete: boolean;
  /** Whether a task had ended by itself by the time that the fewest were ready. */
  readonly hasCrashed?: boolean;
  /** Whether its restart policy refused to replace a task that had ended by then. */
  readonly isRestartRefused?: boolean;
  /** Each change in the number of ready containers, with the seconds since the watching began. */
  readonly counts?: readonly (readonly [seconds: number, ready: number])[];
  /** The requests of visitors, by published port. */
  readonly ports: readonly PortAvailability[];
  /** When the fewest were first ready, in microseconds since the Unix epoch. */
  readonly worst: number;
  /** When the first request was sent that got no answer. */
  readonly firstLost?: number;
}

export type LossCause = 'not-ready' | 'error' | 'no-answer';

export interface PortAvailability {
  readonly port: number;
  readonly asked: number;
  readonly lost: number;
  /** Why requests were lost: a new task wasn't ready, a program answered with an error, or nothing answered. */
  readonly causes?: readonly LossCause[];
  /** Seconds in which no request was answered. */
  readonly silent: number;
  /** The periods in which requests failed, in seconds since the watching began. */
  readonly outages?: readonly (readonly [from: number, to: number])[];
}

/** A service that did not come up. */
export interface NotUp {
  readonly service: string;
  /** The last error of its tasks, or what they printed. */
  readonly why: string;
}

/** A release of the stack. */
export interface Release {
  /** Nothing ran before, or nothing restarted: an update to new images was tried. */
  readonly isNext: boolean;
  /** The services that the next release updated. */
  readonly updated?: readonly string[];
  /** Virtual seconds until all services were up; absent: they never were. */
  readonly took?: number;
  /** The stack has routes through Traefik, which the requests didn't take. */
  readonly skipsRoutes?: true;
  readonly services: readonly Availability[];
}

/** What an update to a broken image does to a service. */
export interface BrokenRelease {
  readonly service: string;
  /** The new image ends at once, or it runs and never answers. */
  readonly kind: 'exits' | 'silent';
  /** `unnoticed`: the update was completed with the broken image. */
  readonly outcome: 'stopped' | 'rolled back' | 'unnoticed' | 'endless';
  /** The requirement that keeps a task pending, if one is. */
  readonly unmet?: Requirement | undefined;
  /** Containers of the old image that still work at the end, of how many before. */
  readonly left: number;
  readonly before: number;
  /** The end of the trial, in microseconds since the Unix epoch. */
  readonly at: number;
}

/** What a task asks of its node. */
export type Requirement = 'resources' | 'max-replicas' | 'ports' | 'plugins' | 'platform' | 'constraints' | 'available';

/** What the loss of a node or the registry costs. */
export interface Loss {
  readonly of: 'node' | 'registry';
  /** The node that was lost. For the registry: the node that was lost at the same time. */
  readonly node: string;
  /** Whether it was the leader. */
  readonly leader: boolean;
  /** The end of the trial, in microseconds since the Unix epoch. */
  readonly at: number;
  /** Whether the swarm has a leader afterwards. Without one, nothing is replaced. */
  readonly isLed: boolean;
  readonly services: readonly Availability[];
  /** Services whose data stayed on the node while new tasks began without. */
  readonly leftData: readonly { readonly service: string; readonly volume: string }[];
  /** Tasks that found no place, with the scheduler's message and the requirement that decides. */
  readonly waiting: readonly {
    readonly service: string;
    readonly why: string;
    readonly unmet?: Requirement | undefined;
  }[];
}

/** Advice for a finding. Unlike a `Fix`, it may have placeholders and may not have been rehearsed. */
export interface Suggestion {
  /** Part of a stack file. */
  readonly lines?: string;
  readonly commands?: readonly string[];
}

/** An edit of the user's stack files. Only fixes that were rehearsed are offered. */
export interface Fix {
  readonly summary: Text;
  /** The edited files, whole. They hold the user's own text, so a report that hides values must leave them out. */
  readonly files: readonly StackFile[];
  /** The same edit as a unified diff. Empty if every fix in it changes a line that has a hidden value or a comment. */
  readonly patch: string;
  /** Whether `git apply` needs `--unidiff-zero`, because the line after a change is hidden. */
  readonly needsUnidiffZero?: boolean;
  /** For several fixes together: the summaries of those that `files` has, but `patch` can't show. */
  readonly notInPatch?: readonly Text[];
}

/** An `error` fails the deployment. A `risk` was there before, or is one of Docker's defaults. See `verdict.ts`. */
export type Severity = 'error' | 'warning' | 'risk';

/** The result of a rehearsal in one line. Accepted findings and risks don't affect the outcome. */
export interface RehearsalVerdict {
  /** `unchecked`: a file that the deployment reads is missing, or Docker refuses it because of a guess. */
  readonly outcome: 'passes' | 'warns' | 'fails' | 'unchecked';
  readonly text: Text;
}

/** Something that the author of a stack file should know. */
export interface Finding {
  /** Names the kind of finding: `one-replica`. */
  readonly kind: string;
  readonly severity: Severity;
  /** `serious`: something fails or gets lost, now or in a what-if trial. `note`: worth knowing. */
  readonly weight: 'serious' | 'note';
  /** Whether it holds for almost every stack, or only says what couldn't be checked. Reports sum these up in a line. */
  readonly isGeneral?: boolean;
  /** A guess of the rehearsal that it depends on, and what would settle that. `what` ends with it too. */
  readonly guess?: Text;
  /** The reason that the stack file gives for accepting this finding. An accepted finding fails nothing. */
  readonly accepted?: string;
  readonly service?: string;
  readonly place?: Place | undefined;
  /** The line at `place`, as far as the report may show it. */
  readonly excerpt?: string;
  readonly what: Text;
  /** Advice that may not have been rehearsed. */
  readonly suggestion?: Suggestion;
  readonly fix?: Fix;
  /** The lesson that treats it: the name of its folder in `content/`. */
  readonly lesson?: string;
  /** The trial and its moment at which this can be seen, in microseconds since the Unix epoch. */
  readonly moment?: { readonly trial: TrialName; readonly at: number };
}

/** Something that decides whether the real deployment works, but that no rehearsal can find out. */
export interface Unknown {
  readonly kind:
    | 'image'
    | 'bind-source'
    | 'secret-content'
    | 'external'
    | 'constraint'
    | 'update-race'
    | 'check-program';
  /** The image, path, object, constraint, program or service in question. */
  readonly name: string;
  readonly service?: string;
  readonly place?: Place;
  readonly what: Text;
}

/** An env file, config or secret that `docker stack deploy` reads, but that the rehearsal wasn't given. */
export interface MissingFile {
  /** Relative to the first stack file's folder, unless it's absolute. */
  readonly path: string;
  readonly kind: 'env_file' | 'config' | 'secret';
  /** Absent if only the running version needs it. */
  readonly place?: Place | undefined;
}

/** What was seen in the labs. */
export interface Facts {
  readonly name: string;
  /** Docker's error, if it refuses the files or stops on the way. */
  readonly refusal?: string;
  /** Absent if there are none. */
  readonly missingFiles?: readonly MissingFile[];
  readonly changes: readonly ServiceChange[];
  /** The end of the deployment, in microseconds since the Unix epoch. */
  readonly deployedAt: number;
  /** Seconds until all services were up; absent: not all came up. */
  readonly upAfter?: number;
  readonly notUp: readonly NotUp[];
  /** Services that did not come up only because of something that is not emulated, or of an invented value. */
  readonly unchecked?: readonly NotUp[];
  /** Published ports that do not answer although their service runs. */
  readonly silentPorts: readonly number[];
  /** Published ports that answer a request for `/` with an error from 400 to 499. */
  readonly pathlessPorts: readonly number[];
  /** Folders for which images have volumes, and the file names none: each container has its own. */
  readonly unnamedVolumes: readonly { readonly service: string; readonly path: string }[];
  readonly release?: Release;
  readonly broken: readonly BrokenRelease[];
  readonly losses: readonly Loss[];
}

/** The result of a rehearsal. */
export interface Rehearsal extends Facts {
  /** Whether free-form values are hidden, in the scripts too. */
  readonly valuesHidden?: boolean;
  readonly verdict: RehearsalVerdict;
  /** What the rehearsal made up to reach the verdict. Every report shows these beside it. */
  readonly guesses?: readonly Text[];
  /** Errors first, then warnings, then risks. */
  readonly findings: readonly Finding[];
  /** The fixes of all findings together. */
  readonly fix?: Fix;
  /** Absent if there are none. */
  readonly unknowns?: readonly Unknown[];
  /** The assumptions that even a short report must mention. */
  readonly caveats?: readonly Text[];
  readonly assumptions: readonly Text[];
  /** What was not tried, and why. */
  readonly untried: readonly Text[];
  /** The lab of each trial, as `Lab.replay` reads it. */
  readonly scripts: Readonly<Record<TrialName, Script>>;
}
