import { setImmediate } from 'node:timers/promises';
import { endingSignals } from './shutdown.ts';

/**
 * Writes a command's result whole: a signal that comes meanwhile ends the program afterwards. Keep the work short.
 * Everywhere else, commands leave signals to the system, since a handler couldn't run while the emulator computes.
 */
export async function uninterrupted<T>(write: () => T | Promise<T>): Promise<T> {
  let received: NodeJS.Signals | undefined;
  const postpone = (signal: NodeJS.Signals): void => void (received ??= signal);
  for (const signal of endingSignals) process.on(signal, postpone);
  try {
    return await write();
  } finally {
    // Node hears of signals when it polls, which it only does for certain between two of these.
    await setImmediate();
    await setImmediate();
    for (const signal of endingSignals) process.off(signal, postpone);
    if (received) process.kill(process.pid, received);
  }
}
