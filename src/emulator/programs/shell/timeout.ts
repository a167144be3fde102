import { waitForReplacement } from '../../bash/process.ts';
import { signalNamed, signalNumber } from '../../host/index.ts';
import { isBusybox } from '../shared/busybox.ts';
import { parseDuration } from '../shared/duration.ts';
import { launch } from '../shared/launch.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Runs a command for a limited time. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, 's|signal= k|kill-after= preserve-status', {
    // The command always stays in the foreground.
    inert: 'foreground',
    stop: true,
    status: 125,
  });
  const [limit, ...argv] = options.operands;
  if (limit === undefined || argv.length === 0)
    throw new Failure("missing operand\nTry 'timeout --help' for more information.", 125);
  const span = parseDuration(limit);
  if (span === undefined)
    throw new Failure(`invalid time interval ‘${limit}’\nTry 'timeout --help' for more information.`, 125);
  const signal = signalNamed(options.value('s') ?? 'TERM');
  if (!signal) throw new Failure(`‘${options.value('s')}’: invalid signal`, 125);
  const child = yield* launch(self, name, argv);
  if (typeof child === 'number') return child;
  let late = false;
  const cancel =
    span === 0
      ? undefined
      : self.clock.after(span, () => {
          if (child.exit) return;
          late = true;
          self.kill(child.pid, signal);
        });
  const grace = parseDuration(options.value('k') ?? '');
  const cancelKill =
    grace === undefined
      ? undefined
      : self.clock.after(span + grace, () => !child.exit && self.kill(child.pid, 'SIGKILL'));
  const exit = yield* waitForReplacement(self, child);
  cancel?.();
  cancelKill?.();
  if (!late) return exit.code;
  // BusyBox's timeout returns the program's own status.
  if (isBusybox(self)) return exit.code;
  return exit.signal === 'SIGKILL' ? 128 + signalNumber('SIGKILL') : options.has('preserve-status') ? exit.code : 124;
});
