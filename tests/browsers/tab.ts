/** A page in any browser, with the functions that the walk needs. Each browser is controlled in its own way. */
export interface Tab {
  /** `Firefox 140.3`, for the report. */
  readonly browser: string;
  goTo: (address: string) => Promise<void>;
  /** Evaluates a JavaScript expression in the page, whose value must be JSON. */
  evaluate: <Value>(expression: string) => Promise<Value>;
  click: (selector: string) => Promise<void>;
  /** Types text, key by key. */
  type: (text: string) => Promise<void>;
  /** Presses a key, optionally with Control. */
  press: (key: Key, control?: boolean) => Promise<void>;
  /** A PNG of the window. */
  picture: () => Promise<Uint8Array>;
  close: () => Promise<void>;
}

export type Key = 'Enter' | 'Tab' | 's' | 'v';

/** Waits until `holds` returns true, for at most this many seconds. The error says what it waited for. */
export async function until(what: string, holds: () => Promise<boolean>, seconds = 60): Promise<void> {
  for (const end = Date.now() + seconds * 1000; Date.now() < end; await new Promise((next) => setTimeout(next, 150)))
    if (await holds()) return;
  throw new Error(`${what}: not within ${seconds} s`);
}
