import type { Process } from '../../host/index.ts';
import { hour, minute, type Co } from '../../sim/index.ts';
import { UTC, type Zone } from '../../text/strftime.ts';
import { isBusybox } from './busybox.ts';

/** Zones without daylight saving time, in the notation of tzset(3). */
const NAMED = new Map([
  ['Asia/Seoul', 'KST-9'],
  ['Asia/Tokyo', 'JST-9'],
  ['Asia/Shanghai', 'CST-8'],
  ['Asia/Singapore', '<+08>-8'],
  ['Asia/Kolkata', 'IST-5:30'],
]);

/** The time zone in TZ. One that isn't emulated only gets a warning, because many stacks set it. */
export function* zoneOf(self: Process): Co<Zone> {
  const text = self.env.get('TZ')?.replace(/^:/, '');
  if (!text || /^(Etc\/)?(UTC|GMT)$/.test(text)) return UTC;
  const { files } = self.space;
  const packages = '/lib/apk/db/installed';
  const hasNames = !isBusybox(self) || (files.exists(packages) && files.readFile(packages).includes('tzdata'));
  const [, name, sign, hours, minutes = 0] =
    /^([a-z]{3,}|<.+>)([+-]?)(\d\d?)(?::(\d\d))?$/i.exec((hasNames && NAMED.get(text)) || text) ?? [];
  const offset = (Number(hours) * hour + Number(minutes) * minute) * (sign === '-' ? 1 : -1);
  if (name) return { name: name.replace(/[<>]/g, ''), offset };
  const reason = NAMED.has(text) ? 'needs the tzdata package in' : 'is not emulated by';
  yield* self.printError(`TZ=${text} ${reason} Swarmbox, so times are in UTC.\n`);
  return UTC;
}
