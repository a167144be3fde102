import { leadingDocker, dockerCommandsIn } from '../shell/invocations.ts';
import { reportsLimit, withoutKeyWarnings, withoutSettingWarnings } from '../lab/rules/limits.ts';
import type { Block, BlockCommand } from './page.ts';
import type { RequestView } from '../lab/index.ts';
import { programs } from './programs.ts';
import { announcesFailure, isAlternative, isOptional } from './prose.ts';
import { nearest } from '../text/nearest.ts';
import { joined, runsUntilStopped, showsFailure } from './commands.ts';

/** What became of a command. */
export type Outcome =
  | 'passed'
  /** It failed, as the page says it would. */
  | 'failed as expected'
  /** The page calls it optional or has shown it already, and what it creates exists. */
  | 'not needed'
  | 'failed'
  | 'hung'
  /** It ends in the middle of a quotation or a compound command. */
  | 'incomplete'
  | 'not emulated'
  /** It waits for the reader to type something, such as a password. */
  | 'asks'
  | 'has placeholder'
  /** Its prompt is that of a container, but no terminal is in one. */
  | 'not in container'
  /** Its host is switched off, or its terminal never became free. */
  | 'no terminal'
  /** The reader has stopped it. */
  | 'stopped';

export const isMistake = (outcome: Outcome): boolean => /^(?:failed|hung|incomplete)$/.test(outcome);

/** Messages about things that real hosts have, and those of a lab may lack. */
const lacking = [
  /^usermod: user .* does not exist|^Device ".*" does not exist/m,
  /failed to solve: process .*https?:\/\//,
  /Unable to locate package|has no installation candidate|Unit \S+ (?:not found|could not be found|does not exist)/,
  /(?:Could not resolve host(?:name)?:?|unable to resolve host address|bad address) \W?[\w-]+\.[\w.-]+/,
];
/** A request to a name with a domain. A lab has only a few hosts and pages of the Internet. */
const usesInternet =
  /\b(?:(?:curl|wget|git)\b[^]*?(?:https?:\/\/|git@)|ping .*?)(?:[\w-]+\.)+(?:com|net|org|io|dev|kr|sh)\b/;
const windowsImage = /nanoserver|servercore|microsoft\/iis/;
/** Only Docker has all of its options. */
const lackingOption = /(?:invalid|unrecognized|unknown|illegal) option|option .* is unknown/i;

/** Whether a command's requests have asked the Internet for something that the lab lacks. `curl` may still exit with 0. */
export const hasMissedDownload = (typed: string, requests: readonly RequestView[]): boolean =>
  usesInternet.test(typed) &&
  requests.some(
    ({ to, status, outcome, hops }) =>
      typed.includes(`//${to}`) && (outcome === 'no such host' || (status === 404 && hops.includes('internet'))),
  );

/** Whether a script deals with the failures of its own commands. */
const expectsFailures = (script: string): boolean =>
  /\|\||(?:^|[;\n] *)(?:if|until|while(?! (?:true|:|sleep|read)\b)) /.test(script);

/** A warning for `curl -s … | head`, which shows neither an error nor an exit status if nothing answers. */
export function unansweredRequests(typed: string, host: string, requests: readonly RequestView[]): string | undefined {
  const script = joined(typed);
  if (!/\b(?:curl|wget)\b/.test(script) || expectsFailures(script) || script.includes('$?')) return undefined;
  const own = requests.filter(({ from }) => from === host);
  const last = own.at(-1);
  if (!last || own.some(({ outcome }) => outcome === 'answered')) return undefined;
  return `Its request to port ${last.port} of ${last.to} got no response (${last.outcome}).`;
}

/** A shell's message about a program that it can't find. Other programs say "not found" about files and images. */
const missingProgram = /([^\s:]+): command not found$|(?:sh|\d): ([^\s:]+): not found$/m;

/** Whether a command has failed because it needs something that isn't emulated. */
export function isBeyondEmulator(typed: string, output: string): boolean {
  const missing = missingProgram.exec(output)?.filter(Boolean)[1];
  // A short name is too close to too many others to be called a typo.
  if (missing !== undefined) return missing.length < 4 || programs.includes(missing) || !nearest(missing, programs);
  return (
    reportsLimit(dockerError.test(output) ? withoutSettingWarnings(output) : withoutKeyWarnings(output), 'any') ||
    (usesInternet.test(typed) && !dockerError.test(output)) ||
    windowsImage.test(typed) ||
    lacking.some((pattern) => pattern.test(output)) ||
    (!leadingDocker(typed) && lackingOption.test(output))
  );
}

export const dockerError =
  /^(?:Error response from daemon: |[Ee]rror: [Nn]o such |docker: unknown command|unknown (?:shorthand )?flag|no such (?:task or )?service)/m;
/** The output of a command that couldn't work in any cluster. */
export const malformed =
  /unknown (?:command|flag|shorthand flag)|is not a docker command|command not found|syntax error|flag needs an argument|requires (?:at least|at most|exactly|\d)|accepts no arg|^Usage: +docker/m;
const existsAlready =
  /already part of a swarm|already exists|AlreadyExists|conflicts with an existing object|is already in use by container/;
const portInUse = /port '\d+' is already in use by service '(.*?)'|port is already allocated/;
/** Docker Hub has no accounts here. Nobody may push to its official images, though. */
const refusedByHub = /push refers to repository \[docker\.io\/(?!library\/)[^]*^denied: /m;

/** How a command ended. Without an outcome, its exit status and output decide. */
export interface Ending {
  readonly outcome?: Outcome;
  /** Undefined if the command didn't end by itself. */
  readonly exit?: number | undefined;
  readonly output: string;
  /** In a test or a proof, what went wrong with its services after it had succeeded. */
  readonly warning?: string | undefined;
}

/** Docker's other complaints. */
const otherError =
  /^(?:docker: (?:Error |'.*' (?:requires|accepts) )|invalid argument "|Cannot connect to the Docker daemon|failed to (?:connect|create|update) |open \S+: no such file|no configuration file provided)/;
/** `cat: x: No such file or directory`, `bash: x: command not found` or `curl: (7) …`. It captures the program or file. */
const programError =
  /^(?:\w*sh: (?:line \d+: )?)?([^\s:]+): (?:\(\d+\) |.*(?:command not found|No such file or directory|Permission denied|Connection refused)$)/;

/**
 * Whether a part of a command has failed without affecting its status. A pipeline, list or loop has the status of its last
 * command, `$(…)` loses its own, and `watch` goes on whatever happens. `||` and conditions expect failures.
 */
function hidesError(text: string, output: string): boolean {
  const script = joined(text);
  if (!/[|;&`\n]|[$<]\(|^(?:sudo +)?watch /.test(script)) return false;
  if (expectsFailures(script)) return false;
  const words = script.split(/[\s|;&`()<>'"]+/);
  return output.split('\n').some((line) => {
    // A log may have errors about other programs, and `echo` may print anything.
    const [, subject] = programError.exec(line) ?? [];
    const isRefusal = /^\S+: /.test(line) && reportsLimit(line, 'refused');
    const isError =
      dockerError.test(line) || otherError.test(line) || isRefusal || (subject && words.includes(subject));
    return isError && !script.includes(line);
  });
}

/** The outcome by the exit status alone. */
function plainOutcome({ outcome, exit }: Ending, text: string): Outcome {
  if (outcome) return outcome;
  if (exit === 130) return runsUntilStopped(text) ? 'passed' : 'stopped';
  return exit === 0 ? 'passed' : exit === undefined ? 'hung' : 'failed';
}

/** What a page says about a command. */
interface Intent {
  readonly fails: boolean;
  readonly isOptional: boolean;
  /** Whether it's another way to do what the command before it did. */
  readonly isAlternative?: boolean;
}

/** Whether a command has failed only because what it creates is there. Docker checks a service's ports before its name. */
function isDoneAlready(text: string, output: string, intent: Intent): boolean {
  const [conflict, holder] = portInUse.exec(output) ?? [];
  if (conflict === undefined) return intent.isOptional && existsAlready.test(output);
  const name = dockerCommandsIn(text)[0]?.value('--name');
  return intent.isAlternative === true || (intent.isOptional && holder !== undefined && holder === name);
}

/** @param isDone whether what the command does is known to have been done before */
export const outcomeOf = (ending: Ending, command: BlockCommand, block: Block, isDone: boolean): Outcome =>
  judgeCommand(ending, command.text, {
    fails:
      block.options.fails !== undefined ||
      showsFailure(command) ||
      (announcesFailure(block) && !malformed.test(ending.output)),
    isOptional: isDone || isOptional(block, command),
    isAlternative: isAlternative(block, command),
  });

export function judgeCommand(ending: Ending, text: string, intent: Intent): Outcome {
  const { output } = ending;
  const plain = plainOutcome(ending, text);
  const outcome = plain === 'passed' && hidesError(text, output) ? 'failed' : plain;
  if (outcome !== 'failed' && outcome !== 'hung') return outcome;
  if (isBeyondEmulator(text, output)) return 'not emulated';
  // Clean-ups silence the errors about whatever doesn't exist.
  if (intent.fails || /(?<!\S)(?:rm|leave)\b.* [2&]> ?\/dev\/null/.test(text)) return 'failed as expected';
  if (refusedByHub.test(output)) return 'not emulated';
  return isDoneAlready(text, output, intent) ? 'not needed' : outcome;
}
