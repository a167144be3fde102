import type { Host } from '../../host/index.ts';
import { day, type Micros } from '../../sim/index.ts';
import { strftime } from '../../text/strftime.ts';
import { Failure, program, readOptions } from '../shared/options.ts';
import { lines, readPeriod } from '../systemd/common.ts';

interface Row {
  readonly user: string;
  readonly line: string;
  readonly from: string;
  readonly at: Micros;
  readonly until: Micros | undefined;
  /** What is shown instead of the end's time. */
  readonly ending?: string;
}

const FULL_TIME = '%a %b %e %T %Y';

/** The oldest comes first. */
function history({ journal: { boots, logins }, kernelRelease: from }: Host, withShutdowns: boolean): Row[] {
  return boots.flatMap((boot, n): Row[] => {
    const { at, shutDown } = boot;
    const next = boots[n + 1]?.at;
    // A power cut leaves no record, so that boot seems to last until the next orderly shutdown.
    const until = boots.slice(n).find((each) => each.shutDown)?.shutDown;
    const cutOff = { until: shutDown ?? next, ending: shutDown ? 'down' : 'crash' };
    return [
      { user: 'reboot', line: 'system boot', from, at, until },
      ...logins
        .filter((login) => login.boot === boot)
        .map((login) => ({
          ...(!login.until && cutOff),
          ...login,
          until: login.until ?? cutOff.until,
          line: `pts/${login.line}`,
        })),
      ...(withShutdowns && shutDown
        ? [{ user: 'shutdown', line: 'system down', from, at: shutDown, until: next }]
        : []),
    ];
  });
}

function endText({ user, at, until, ending }: Row, isFull: boolean): string {
  if (until === undefined) return `  still ${user === 'reboot' ? 'running' : 'logged in'}`;
  const time = strftime(isFull ? FULL_TIME : '%H:%M', until);
  const span = Math.max(0, until - at);
  return `- ${ending?.padEnd(time.length) ?? time} ${span < day ? ' (' : `(${Math.floor(span / day)}+`}${strftime('%H:%M', span)})`;
}

/** Lists logins and boots, as last(1) of util-linux 2.38 describes. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'n|limit= x|system F|fulltimes R|nohostname a|hostlast s|since= t|until=', {
    args: self.argv.slice(1).map((word) => word.replace(/^-(\d+)$/, '-n$1')),
    // Names are never shortened, and logins are recorded by address.
    inert: 'w|fullnames i|ip',
  });
  const limit = options.value('n') ?? '0';
  if (!/^\d+$/.test(limit)) throw new Failure(`failed to parse number: '${limit}'`);
  const [since, until] = readPeriod([options.value('s'), options.value('t')], self.clock.now);
  const { operands } = options;
  const all = history(self.host, options.has('x'));
  const rows = all
    .filter(
      ({ at, user, line }) =>
        since <= at && at <= until && (operands.length === 0 || operands.includes(user) || operands.includes(line)),
    )
    .reverse()
    .slice(0, Number(limit) || undefined)
    .map((row) => {
      const isFull = options.has('F');
      const who = `${row.user.padEnd(8)} ${row.line.padEnd(12)}`;
      const when = `${strftime(isFull ? FULL_TIME : '%a %b %e %H:%M', row.at)} ${endText(row, isFull)}`;
      if (options.has('R')) return `${who} ${when}`;
      return options.has('a')
        ? `${who} ${when.padEnd(isFull ? 64 : 37)} ${row.from}`
        : `${who} ${row.from.padEnd(16)} ${when}`;
    });
  yield* self.print(lines([...rows, '', `wtmp begins ${strftime(FULL_TIME, all[0]!.at)}`]));
  return 0;
});
