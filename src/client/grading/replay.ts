import type { Micros } from '../../emulator/sim/index.ts';
import type { FromLab, LabPort, Script, ToLab, View } from '../../lab/index.ts';
import { apply } from '../../lab/view/patch.ts';

/**
 * Sends a message to a lab, and passes what the lab says to `receive` until that returns a result.
 * @throws Error if the emulator fails
 */
export function ask<T>(port: LabPort, message: ToLab, receive: (reply: FromLab) => T | undefined): Promise<T> {
  return new Promise((resolve, reject) => {
    const stop = port.listen((reply) => {
      if (reply.type === 'failed') {
        stop();
        return reject(new Error(reply.message));
      }
      const result = receive(reply);
      if (result === undefined) return;
      stop();
      resolve(result);
    });
    port.post(message);
  });
}

/** Gets each message of a replay, with the views after and before it. The replay ends when it returns a result. */
export type ReplayObserver<T> = (message: FromLab, view: View, before: View) => T | undefined;

/**
 * Replays a script up to `until`, or else its last line. `diverged` says that it led to another state than the recorded one.
 *
 * @param port of a lab that has no other user
 * @throws Error if the emulator fails
 */
export async function replay<T>(
  port: LabPort,
  lab: { script: Script; until?: Micros },
  observe: ReplayObserver<T>,
): Promise<{ result: T; diverged: boolean }> {
  let view: View | undefined;
  let diverged = false;
  const result = await ask(port, { type: 'replay', ...lab, rate: 0 }, (message) => {
    const before = view;
    if (message.type === 'view') view = message.view;
    else if (message.type === 'patch') view &&= apply(view, message.patches);
    else if (message.type === 'diverged') diverged = true;
    // A clock that comes before the first view is that of an earlier replay.
    return view && observe(message, view, before ?? view);
  });
  return { result, diverged };
}

/** A view at a later time, with nothing else changed. Some checks measure time. */
export const viewAt = (view: View, now: Micros): View => ({ ...view, clock: { ...view.clock, now } });
