import { rfc3339, type Co } from '../../sim/index.ts';
import type { Call } from '../command.ts';

/** A warning in Compose's log format, which is shorter on a terminal. */
export function* warn({ self }: Call, message: string): Co<void> {
  const time = `${rfc3339(self.clock.now).slice(0, 19)}Z`;
  yield* self.printError(
    self.stderr.terminal
      ? `\x1b[33mWARN\x1b[0m[0000] ${message.padEnd(44)} \n`
      : `time="${time}" level=warning msg=${JSON.stringify(message)}\n`,
  );
}
