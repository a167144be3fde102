import { second } from '../../../src/lab/time.ts';
import { visitorPatience, visitsEvery } from '../../../src/lab/view/visits.ts';
import { quoted } from '../../../src/shell/shell-word.ts';

/* Shell loops that follow a result while the events take place. `$START` is the time of the first event. */

export interface Sample {
  /** Seconds after the first event, when the command ended. */
  readonly at: number;
  readonly ok: boolean;
}

/** Seconds. A manager can take much longer to say that it has no leader. */
const checkPatience = 3;

const logOf = (result: string): string => `/tmp/${result}.log`;
const sample = (command: string): string => `${command} >/dev/null 2>&1; echo $EPOCHREALTIME $?`;
const forever = (result: string, body: string): string => `(while :; do ${body}; done) > ${logOf(result)} 2>&1 &`;

export const checkLoop = (result: string, condition: string): string =>
  forever(result, `${sample(`timeout ${checkPatience} bash -c ${quoted(condition)}`)}; sleep 0.5`);

/** Calls the addresses in turn, as often and as patiently as the emulator's visitors do. */
export function visitorLoop(result: string, addresses: readonly string[]): string {
  const visit = sample(`curl -fs -m ${visitorPatience / second} $address`);
  return forever(result, `for address in ${addresses.join(' ')}; do (${visit}) & sleep ${visitsEvery / second}; done`);
}

/** Prints `SECONDS:EXIT` for each sample so far. */
export const printSamples = (result: string): string => `awk '{ printf "%.1f:%d ", $1 - $START, $2 }' ${logOf(result)}`;

export const parseSamples = (printed: string): Sample[] =>
  [...printed.matchAll(/(\S+):(\d+)/g)].map(([, at, exit]) => ({ at: Number(at), ok: exit === '0' }));
