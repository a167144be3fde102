import type { Micros } from '../../sim/index.ts';
import { strftime, UTC } from '../../text/strftime.ts';
import { parseDate } from '../shared/date.ts';
import { Failure, NotEmulated, program, readOptions } from '../shared/options.ts';
import { zoneOf } from '../shared/time-zone.ts';

/** The time of day in `--iso-8601` and `--rfc-3339`, by precision. */
const PRECISIONS = { date: '', hours: 'T%H', minutes: 'T%R', seconds: 'T%T', ns: 'T%T,%N' };

function isoFormat(precision: string, option: string): string {
  const time = Object.entries(PRECISIONS).find(([name]) => name.startsWith(precision))?.[1];
  if (time === undefined) throw new Failure(`invalid argument ‘${precision}’ for ‘${option}’`);
  return `%F${time}${time && '%:z'}`;
}

/** Prints the time. */
export const main = program(function* (self) {
  const options = yield* readOptions(
    self,
    'd|date= R|rfc-email|rfc-2822 I|iso-8601=? rfc-3339= r|reference= u|utc|universal',
  );
  const zone = options.has('u') ? UTC : yield* zoneOf(self);
  const wanted = options.value('d');
  const file = options.value('r');
  let at: Micros | undefined = self.clock.now;
  if (wanted !== undefined) at = parseDate(wanted, self.clock.now, zone.offset);
  if (file !== undefined) at = self.space.files.stat(self.resolve(file)).mtime;
  if (at === undefined) throw new Failure(`invalid date ‘${wanted}’`);
  const [format] = options.operands;
  if (/^\d{8}/.test(format ?? '')) throw new NotEmulated('setting the clock');
  if (format !== undefined && !format.startsWith('+')) throw new Failure(`invalid date ‘${format}’`);
  const [iso, rfc] = [options.value('I'), options.value('rfc-3339')];
  let chosen = options.has('R') ? '%a, %d %b %Y %T %z' : '%a %b %e %T %Z %Y';
  if (iso !== undefined) chosen = isoFormat(iso, '--iso-8601');
  if (rfc !== undefined) chosen = isoFormat(rfc, '--rfc-3339').replace('FT', 'F ').replace(',', '.');
  yield* self.print(`${strftime(format?.slice(1) ?? chosen, at, zone)}\n`);
  return 0;
});
