export type Signal =
  | `SIG${'HUP' | 'INT' | 'QUIT' | 'ILL' | 'TRAP' | 'ABRT' | 'BUS' | 'FPE' | 'KILL' | 'USR1' | 'SEGV' | 'USR2' | 'PIPE'}`
  | `SIG${'ALRM' | 'TERM' | 'STKFLT' | 'CHLD' | 'CONT' | 'STOP' | 'TSTP' | 'TTIN' | 'TTOU' | 'URG' | 'XCPU' | 'XFSZ'}`
  | `SIG${'VTALRM' | 'PROF' | 'WINCH' | 'IO' | 'PWR' | 'SYS' | `RTM${string}`}`;

/** Thrown into a program by a signal whose disposition is `throw` (the default of SIGINT, SIGTERM, SIGHUP …). */
export class Interrupted extends Error {
  readonly signal: Signal;

  constructor(signal: Signal) {
    super(signal);
    this.signal = signal;
  }
}

type Action = 'end' | 'ignore' | 'stop' | 'continue';

/** Signals in the order of their numbers from 1, as in signal(7). */
const usual =
  'HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS';

const numbers = new Map<string, number>(usual.split(' ').map((name, i) => [`SIG${name}`, i + 1]));
for (let i = 0; i <= 30; i++)
  numbers.set(i < 16 ? `SIGRTMIN${i === 0 ? '' : `+${i}`}` : `SIGRTMAX${i === 30 ? '' : i - 30}`, 34 + i);

/** Default actions other than ending the process. */
const actions: Readonly<Partial<Record<Signal, Action>>> = {
  SIGCHLD: 'ignore',
  SIGURG: 'ignore',
  SIGWINCH: 'ignore',
  SIGCONT: 'continue',
  SIGSTOP: 'stop',
  SIGTSTP: 'stop',
  SIGTTIN: 'stop',
  SIGTTOU: 'stop',
};

/** In the order of their numbers, as `kill -l` lists them. */
export const signals = [...numbers.keys()] as readonly Signal[];

export const signalNumber = (signal: Signal): number => numbers.get(signal) ?? 0;

export const defaultAction = (signal: Signal): Action => actions[signal] ?? 'end';

/** Parses `9`, `KILL` or `SIGKILL` in any case; undefined if there is no such signal. */
export function signalNamed(text: string): Signal | undefined {
  const name = text.toUpperCase();
  return signals.find((signal) => signal === name || signal === `SIG${name}` || String(signalNumber(signal)) === name);
}
