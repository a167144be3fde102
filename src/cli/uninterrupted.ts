import { setImmediate } from 'node:timers/promises';
import { endingSignals } from './shutdown.ts';

/**
 * Writes a command's result whole: a signal that comes meanwhile ends the program afterwards. Keep the work short, or
 * give it up and clean up once `interruption` is aborted.
 * Everywhere else, commands leave signals to the system, since a handler couldn't run while the emulator computes.
 */
export async function uninterrupted<T>(write: (interruption: AbortSignal) => T | Promise<T>): Promise<T> {
  const controller = new AbortController();
  const interruption = controller.signal;
  const postpone = (signal: NodeJS.Signals): void => controller.abort(signal);
  for (const signal of endingSignals) process.on(signal, postpone);
  try {
    return await write(interruption);
  } finally {
    // Node hears of signals when it polls, which it only does for certain between two of these.
    await setImmediate();
    await setImmediate();
    for (const signal of endingSignals) process.off(signal, postpone);
    if (interruption.aborted) process.kill(process.pid, interruption.reason as NodeJS.Signals);
  }
}
