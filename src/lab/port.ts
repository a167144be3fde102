import type { EngineChoice } from '../emulator/api/releases.ts';
import type { SwarmCopy } from '../emulator/engine/index.ts';
import type { OwnImage, OwnRegistries } from '../emulator/host/index.ts';
import type { NetFault } from '../emulator/net/index.ts';
import type { Micros } from '../emulator/sim/index.ts';
import type { DiagramName } from './details/names.ts';
import type { Drill, DrillView } from './drill/types.ts';
import type { RecordingPart } from './recording/types.ts';
import type { Patch, View } from './view/view.ts';
import type { Chain, Claim, Counterfactual, WhyQuestion } from './why/types.ts';

export { diagramNames, isDiagramName, type DiagramName } from './details/names.ts';
export type { Drill, DrillEvent, DrillView } from './drill/types.ts';
export type { EngineChoice } from '../emulator/api/releases.ts';
export type { OwnAnswer, OwnImage, OwnRegistries, WebApp } from '../emulator/host/index.ts';

/*
 * The messages to and from a lab, all plain data. They are the same for a Worker, an iframe's MessagePort and a test.
 */

export interface HostSpec {
  name: string;
  address: string;
  cpus?: number;
  memory?: number;
  /**
   * The release of Docker that is installed, such as `27.5.1`; that of `Topology.engine` when absent. It behaves as 28,
   * unless both it and the lab have version 29 or later.
   */
  engine?: string;
  /** Where it stands, such as `a`: see `Topology.latency`. */
  place?: string;
}

export interface Topology {
  hosts: readonly HostSpec[];
  /** The latest Docker Engine that exists in the lab, which its hosts have installed. 28 when absent. */
  engine?: EngineChoice;
  /** Hosts that form a swarm at the start; the first is its first manager. */
  swarm?: readonly string[];
  /** Those of them that are managers beside the first; when absent, those with "manager" in their names. */
  managers?: readonly string[];
  /** Microseconds one way between hosts in different places, or between all hosts if none has a place. */
  latency?: Micros;
}

/** An imported swarm, which the lab recreates at its start. */
export interface Twin {
  /** IDs that the copy has too, by kind and owner, as `Chance` gives them: `node/NAME`. */
  readonly ids: Readonly<Record<string, string>>;
  /** Images that the other swarm runs, and that therefore exist. */
  readonly images: readonly string[];
  /** Hosts that are off. */
  readonly off?: readonly string[];
  readonly objects: SwarmCopy;
  /** What the import changed or could not tell. */
  readonly notes?: {
    /** How many values were hidden. */
    readonly replaced: { readonly variables: number; readonly configs: number; readonly others: number };
    /** Plugins whose place Docker's own drivers take. */
    readonly plugins: readonly string[];
    /** Nodes that were left out, and nodes that got another address. */
    readonly skipped: readonly string[];
    readonly readdressed: readonly string[];
    /** Whether the description lists no tasks, although there should be some. */
    readonly withoutTasks: boolean;
  };
}

/** Everything that determines a lab before its first input. */
export interface LabHeader {
  format: 1;
  emulator: string;
  seed: string;
  /** Microseconds since the Unix epoch. */
  start: Micros;
  topology: Topology;
  /** The name of the catalogue of images: `default`, or one that the page registered. */
  images: string;
  /** Images and registries that the lab's maker describes. */
  own?: OwnRegistries;
  /** Another swarm, of which this lab's swarm is a copy. */
  twin?: Twin;
  /** Present if the lab has the library's limit on tasks, for `replayLab`. Pages and graders always keep a page's. */
  limits?: 'library';
}

/** What is to blame if a lab stops answering now. */
export interface Suspect {
  /** The index of an action's line in the script, or of the last line before a command began. */
  readonly line: number;
  readonly command?: string;
}

/** An action on a lab from outside; each becomes a line of the script. */
export type Input =
  | { type: 'terminal.open'; terminal: string; host: string; cols: number; rows: number }
  | { type: 'terminal.input'; terminal: string; data: string }
  | { type: 'terminal.resize'; terminal: string; cols: number; rows: number }
  | { type: 'terminal.close'; terminal: string }
  /**
   * Runs a command line in a shell (a step's set-up, a test), with a terminal only where one is given; `exec.done` has
   * the output.
   */
  | { type: 'exec'; id: string; host: string; command: string; terminal?: { cols: number; rows: number } }
  /** Signals the processes of an `exec`; SIGINT is Ctrl-C. */
  | { type: 'exec.signal'; id: string; signal: 'SIGINT' | 'SIGTERM' | 'SIGKILL' }
  | { type: 'file.write'; host: string; path: string; content: string }
  /** Adds a host and switches it on. It is outside the swarm until someone runs `docker swarm join` on it. */
  | { type: 'host.add'; host: string; address: string }
  /** Defines how an image behaves, for one tag (`team/app:v2`) or for all, as if a new build had been pushed. */
  | { type: 'image.define'; image: string; behavior: OwnImage }
  | { type: 'power'; host: string; on: boolean }
  | { type: 'engine'; host: string; running: boolean }
  /** Cuts or restores a link: in both directions, or only from the first host to the second. */
  | { type: 'link'; between: readonly [string, string]; cut: boolean; oneWay?: boolean }
  /**
   * Makes a link slow or lossy, both ways unless `oneWay`; 0 and 0 repair it.
   * `latency`: microseconds one way, 0 for the usual; `loss`: the share of packets that get lost, 0 to 1; `mtu`: bytes of the
   * largest packet that it carries, 1,500 for the usual. Without `mtu`, that stays as it is.
   */
  | {
      type: 'link.quality';
      between: readonly [string, string];
      latency: Micros;
      loss: number;
      mtu?: number;
      oneWay?: boolean;
    }
  /** Fills or frees a host's disk. */
  | { type: 'disk'; host: string; full: boolean }
  /** Replaces a host's network card. Hosts start with `virtio_net`; the checksum offload of `vmxnet3` corrupts VXLAN. */
  | { type: 'nic'; host: string; driver: 'virtio_net' | 'vmxnet3' }
  /** Puts a host's clock ahead by `skew` microseconds (negative: behind); 0 corrects it. */
  | { type: 'clock'; host: string; skew: Micros }
  /**
   * Moves the date forward by `span` microseconds in which nothing happens. Everything ages, but timers don't advance, so
   * a set-up can give a cluster weeks of history at no cost.
   */
  | { type: 'skip'; span: Micros }
  /** Makes the registry of all hosts unreachable, or its downloads take `slowness` times as long. */
  | { type: 'registry'; reachable: boolean; slowness: number }
  /**
   * Requests a page for the browser pane; answered by `request.done`. `form`: URL-encoded fields of a submitted form.
   * `preview`: the pane makes the request by itself, not the learner; it then waits until a server answers, and the
   * view does not list the request. With `redirects: false`, a redirect is the answer instead of being followed.
   * `language`: the value of its Accept-Language header, if it has one.
   */
  | {
      type: 'request';
      id: string;
      url: string;
      form?: string;
      preview?: boolean;
      redirects?: boolean;
      language?: string;
    }
  /**
   * Starts simulated users, who request `/` on a port of each host in turn, twice a second, and expect a text in the page.
   * The view's `traffic` counts their requests. Only the first of these inputs has an effect.
   * `caFile`: the users speak HTTPS, and trust the certificate authorities that this file on the first host lists now.
   * `records`: a path to which every fourth user posts a line of text, and which must then list that line.
   */
  | { type: 'traffic'; hosts: readonly string[]; port: number; expect: string; caFile?: string; records?: string }
  /**
   * Sends visitors to a port, in place of any earlier ones. Without `port`, it only stops those. They request `/` twice
   * a second, from each host in turn on which the port is open, and the view's `visitors` shows what became of each.
   * `hosts`: they use only these, whether they work or not. `domain`: the name that they ask for. `caFile`: they speak
   * HTTPS, and trust what this file on the first host lists now. `manual`: the learner sent them, not a set-up.
   */
  | { type: 'visitors'; port?: number; hosts?: readonly string[]; domain?: string; caFile?: string; manual?: boolean }
  /** The learner asks for a step's drills. It has no effect, except that they start from here in copies of the lab. */
  | { type: 'drill.request' }
  /** Carries out a drill in this lab. The view's `drill` shows how it goes. */
  | { type: 'drill'; drill: Drill }
  /** A label in the script, without an effect: a step was begun, solved or reset. */
  | { type: 'mark'; name: string };

/** An input with its position in the script. It is applied after all events due at or before its time. */
export interface ScriptLine {
  at: Micros;
  seq: number;
  input: Input;
  /**
   * On every 50th line: the hash of the view just before it. If it differs in a replay, the lab has reached another
   * state.
   */
  digest?: string;
}

export interface Script {
  header: LabHeader;
  lines: readonly ScriptLine[];
}

/** A moment of a script that needn't be the lab's own, such as that of a drill's replay. */
export interface ScriptMoment {
  readonly script: Script;
  readonly until: Micros;
}

/** A question about a lab that its view doesn't answer. Asking it has no effect on the lab or its script. */
export type Probe =
  | { readonly type: 'file'; readonly host: string; readonly path: string }
  | { readonly type: 'command'; readonly host: string; readonly command: string; readonly trial?: Trial }
  /** Which programs have printed this text. */
  | { readonly type: 'printed'; readonly text: string }
  /** Sends requests to a port of every host, in a copy of the lab. */
  | { readonly type: 'port'; readonly port: number }
  /** Starts at the script's latest `drill.request`, so a grader gets the same result as the page. */
  | { readonly type: 'drill'; readonly drill: Drill };

/** A program that a command line ran, directly or through a script, SSH or `docker exec`. */
export interface Printer {
  /** Its arguments after the shell's expansions, or the whole line if no single program wrote the text, as with `echo`. */
  readonly command: readonly string[] | string;
  readonly host: string;
  /** The name of the container that it ran in. */
  readonly container: string | undefined;
  /** When it last wrote. */
  readonly at: Micros;
  readonly hasFailed: boolean;
  /** Whether it got the text from another of the printers, through a pipe or because it started that one. */
  readonly isRelay: boolean;
}

/**
 * Makes a command a test of the cluster's future. It starts once the lab has been left alone, with no input and no failed
 * request, for `after`. So its result depends on the script alone, not on when it's asked for, and a grader gets the
 * same one as the page.
 */
export interface Trial {
  readonly after: Micros;
  /** The time that is skipped before the command. */
  readonly skip: Micros;
  readonly timeout: Micros;
}

export interface ProbeResult {
  /** The file's content, or the command's standard output followed by its standard error. Absent if there is no such file. */
  readonly text?: string;
  /** Absent for a file, and for a command that did not end in time. */
  readonly exit?: number;
  /** The programs whose output had the text, if a terminal has shown it. */
  readonly printers?: readonly Printer[];
  /** Only in labs from before emulator 0.8.0: when the latest command line that printed the text and succeeded ended. */
  readonly printedAt?: Micros | undefined;
  /** The hosts at which a request to the port failed. */
  readonly failingHosts?: readonly string[];
  /** For a trial: when its command began, and the cluster when it ended. */
  readonly trial?: { readonly began: Micros; readonly view: View };
  readonly drill?: DrillReport;
  /** The view of a drill's copy, once the drill is over. */
  readonly afterDrill?: View;
}

/** How a drill went. It has no `end` if it took too much work. */
export interface DrillReport extends DrillView {
  /** Where its copy parted from the lab. */
  readonly start: ProbeMoment;
  /** Where its replay begins: see `DrillRun.playFrom`. */
  readonly playFrom?: Micros | undefined;
  /** See `designOf`. */
  readonly design: string;
  /** What was tested, after any deployment in the copy: see `specsOf`. Absent if the customers never came. */
  readonly specs?: string | undefined;
}

/** An earlier moment of a lab: its time, and the number of script lines that had been applied. */
export interface ProbeMoment {
  readonly now: Micros;
  readonly lines: number;
}

/** The text of each file in a folder, by its path from there. See `folderLimits`. */
export type FolderContent = Readonly<Record<string, string>> | 'too large';

/** What a learner has built: their cluster, and the files of their project. */
export interface Work {
  readonly view: View;
  readonly files: FolderContent;
}

/** All that a diagram needs to draw one moment of a lab. */
export interface Still {
  readonly diagram: DiagramName;
  readonly view: View;
  readonly details: object;
}

/** Options of the messages that start a lab. */
interface Start {
  /** Any number. `ready` and `failed` repeat it, so that messages of this lab can be told from those of earlier ones. */
  run?: number;
  /** The rate with which the lab starts; 1 when absent. */
  rate?: number;
}

/** Messages to the lab. Only `input` is part of the script. */
export type ToLab =
  | ({ type: 'create'; header: LabHeader } & Start)
  /**
   * Replays a script up to a time (that of its last line when absent), then continues live. `goesOn`: the lines after that
   * time still come at theirs, until `branch`.
   */
  | ({ type: 'replay'; script: Script; until?: Micros; goesOn?: boolean } & Start)
  /** Forgets the lines of the replayed script that have not come yet. */
  | { type: 'branch' }
  /** Adds new lines to a replayed script, and runs up to a time. A page that watches another person's lab uses this. */
  | { type: 'follow'; lines: readonly ScriptLine[]; until: Micros }
  | { type: 'input'; input: Input }
  /**
   * Virtual microseconds per real microsecond, 0 to pause. `stopAfterExec`: when a command of an `exec` is done, time
   * stops until the next input or rate, so that no lab time passes while the answer is on its way. Marks, files and
   * traffic don't restart it. Above rate 1, such a command runs as fast as possible. `until`: time stops there, however
   * late the next rate comes.
   */
  | { type: 'rate'; rate: number; stopAfterExec?: boolean; until?: Micros | undefined }
  /**
   * Whether this run's clock may rest: see `RestRule`. At first it may not. `isAwaited`: a check is waiting for time to
   * pass, which postpones a rest.
   */
  | { type: 'rest'; isAllowed: boolean; isAwaited?: boolean }
  /**
   * How many characters of terminal output the page has taken in, over all runs. From the first such message on, a live
   * lab waits while the page is far behind.
   */
  | { type: 'output.shown'; characters: number }
  /** Runs one event while paused. */
  | { type: 'step' }
  /** Requests the time, answered by `clock`. The answer shows that the lab still works, even while it is paused. */
  | { type: 'clock.get' }
  /** Runs up to a time as fast as possible. */
  | { type: 'advance'; until: Micros }
  /** Requests a file of a host, answered by `file`. */
  | { type: 'file.get'; host: string; path: string }
  /** Requests the names in a directory of a host, answered by `folder`. */
  | { type: 'folder.get'; host: string; path: string }
  /** Requests the view and a folder of the first host, now or at an earlier moment; answered by `work`. */
  | { type: 'work.get'; id: number; folder: string | undefined; at?: ProbeMoment | undefined }
  /** Carries out probes, now or at an earlier moment; answered by `probe.done`. */
  | { type: 'probe'; id: number; probes: readonly Probe[]; at?: ProbeMoment }
  /** Carries out one drill of another worker's lab; answered by `drill.done`. It needs no lab. */
  | { type: 'drill.run'; script: Script; drill: Drill }
  /** Asks why something is as it is now, or was `at` a moment; answered by `explain.done`. It has no effect on the lab. */
  | { type: 'explain'; id: number; question: WhyQuestion; at?: ScriptMoment }
  /** Tests an answer of this lab by replaying it; answered by `experiment.done`. A later one cancels it. */
  | { type: 'experiment'; id: number; claim: Claim; at?: ScriptMoment }
  /** Says which diagram the page shows, if any. The lab then sends its `details`, in this run and in later ones. */
  | { type: 'watch'; diagram: DiagramName | undefined }
  /** Gives up all questions and experiments that are under way. They are answered as if they had failed. */
  | { type: 'explain.stop' }
  /** Requests a diagram at an earlier moment; answered by `still`. */
  | { type: 'still.get'; id: number; diagram: DiagramName; at: Micros }
  /**
   * Requests the next part of a recording of the drill that a script ends with; answered by `recording`. The first part
   * with a view reaches to `start.until`. Use the same `id` for all parts, and wait for each. After a `drill.request` or in a new run,
   * the recording starts over. It needs no lab.
   */
  | { type: 'recording.get'; id: number; start: ScriptMoment }
  /** Requests the script so far, answered by `script`. */
  | { type: 'script.get' };

/** Why a lab is waiting for its code: the download takes a while, or has failed and is being repeated. */
export type DownloadDelay = 'slow' | 'failing';

/** Messages from the lab. */
export type FromLab =
  /** The lab is about to work for a command or an action. It's sent at once, because that work may never end. */
  | { type: 'suspect'; suspect: Suspect }
  | { type: 'ready'; run?: number }
  | { type: 'view'; view: View }
  | { type: 'patch'; patches: readonly Patch[] }
  | { type: 'terminal.output'; terminal: string; data: string }
  /**
   * A shell starts to run a command line that was entered in a terminal. Behind `ssh` or `docker exec`, `host` is where
   * that shell runs, and `container` the host name of its container. IDs count up from 0. `keys` is the input that
   * the shell read for the command, including editing keys and continuation lines.
   */
  | {
      type: 'command';
      id: number;
      at: Micros;
      terminal: string;
      host: string;
      container?: string;
      text: string;
      keys: string;
    }
  /** The shell is done with a command line. Not sent if the shell itself ends first. */
  | { type: 'command.done'; id: number; at: Micros; exit: number }
  | { type: 'exec.done'; id: string; stdout: string; stderr: string; exit: number }
  /** The answer to `request` after redirects: a page, or the reason why there is none. `took`: microseconds. */
  | {
      type: 'request.done';
      id: string;
      /** The `id` of the last request in the view's `requests`. A preview has none. */
      requestId?: number | undefined;
      url: string;
      took: Micros;
      status: number | undefined;
      contentType: string;
      body: string;
      fault: NetFault | undefined;
    }
  /** Undefined: there is no such file. */
  | { type: 'file'; host: string; path: string; content: string | undefined }
  /** The names in order, with a slash after those of directories. Undefined: there is no such directory. */
  | { type: 'folder'; host: string; path: string; names: readonly string[] | undefined }
  /** Undefined: the moment could not be replayed. */
  | { type: 'work'; id: number; work: Work | undefined }
  /** One result for each probe. Undefined: they could not be carried out. */
  | { type: 'probe.done'; id: number; results: readonly ProbeResult[] | undefined }
  /** Undefined: it could not be carried out. */
  | { type: 'drill.done'; result: ProbeResult | undefined }
  /** Undefined: the explanation could not be worked out. */
  | { type: 'explain.done'; id: number; chain: Chain | undefined }
  /** How much of its way the copy that answers a question has replayed, from 0 to 1. Sent for each percent. */
  | { type: 'explain.progress'; share: number }
  | { type: 'experiment.done'; id: number; experiments: readonly Counterfactual[] | undefined }
  /** What the watched diagram needs besides the view: see `details`. Sent when it has changed, at most once a slice. */
  | { type: 'details'; diagram: DiagramName; details: object }
  /** Code that no command is waiting for could not be fetched. The lab goes on. */
  | { type: 'download.failed' }
  /** Undefined: it could not be worked out. */
  | { type: 'still'; id: number; still: Still | undefined }
  /** Undefined: it could not be worked out. */
  | { type: 'recording'; id: number; part: RecordingPart | undefined }
  | { type: 'script.line'; line: ScriptLine }
  /** A replayed script has led to another state than when it was recorded, by another version of the emulator. */
  | { type: 'diverged'; seq: number }
  | { type: 'script'; script: Script }
  /**
   * The virtual time and its rate, and the number of events so far. Sent at most once a frame. With `download`, time stands
   * still and inputs wait, whatever the rate. A lab that `isResting` has the rate 0 until its next input.
   */
  | { type: 'clock'; now: Micros; rate: number; events: number; download?: DownloadDelay; isResting?: true }
  /** `missing`: the worker could not be fetched. Otherwise the emulator stopped with an error. */
  | { type: 'failed'; message: string; missing?: true; run?: number };

/** The user's end of the connection to a lab. */
export interface LabPort {
  post: (message: ToLab) => void;
  /** Returns a function that removes the listener. */
  listen: (listener: (message: FromLab) => void) => () => void;
  close: () => void;
}
