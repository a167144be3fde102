import { strftime } from '../../text/strftime.ts';
import { Failure, oneOf, program, readOptions } from '../shared/options.ts';

/** Prints the settings of the clock. */
export const main = program(function* (self) {
  // There is no pager.
  const { operands } = yield* readOptions(self, '', { inert: 'no-pager' });
  const [verb = 'status'] = operands;
  const isSynchronized = self.host.clockSkew === 0;
  // These ask for what is already the case.
  if (/^set-timezone (Etc\/)?UTC$/.test(operands.join(' '))) return 0;
  if (isSynchronized && /^set-ntp (true|on|yes|1)$/.test(operands.join(' '))) return 0;
  oneOf(verb, ['status'], '', {
    others:
      'show set-time set-timezone list-timezones set-local-rtc set-ntp timesync-status show-timesync ntp-servers revert',
    invalid: new Failure(`Unknown command verb ${verb}.`),
  });
  const { now } = self.clock;
  const time = (form: string): string => strftime(form, now);
  yield* self.print(
    [
      ['Local time', time('%a %Y-%m-%d %H:%M:%S UTC')],
      ['Universal time', time('%a %Y-%m-%d %H:%M:%S UTC')],
      ['RTC time', time('%a %Y-%m-%d %H:%M:%S')],
      ['Time zone', 'Etc/UTC (UTC, +0000)'],
      ['System clock synchronized', isSynchronized ? 'yes' : 'no'],
      ['NTP service', 'active'],
      ['RTC in local TZ', 'no'],
    ]
      .map(([title = '', value = '']) => `${title.padStart(25)}: ${value}\n`)
      .join(''),
  );
  return 0;
});
