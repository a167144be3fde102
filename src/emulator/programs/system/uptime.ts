import { civil, day, second } from '../../sim/index.ts';
import { strftime } from '../../text/strftime.ts';
import { Exit, program, readOptions } from '../shared/options.ts';

/** Prints the time since the machine started. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'p|pretty s|since', { notInBusybox: 'p' });
  const text = self.space.files.exists('/proc/uptime') ? self.space.files.readFile('/proc/uptime') : '0';
  const up = Number(text.split(' ')[0]) * second;
  const c = civil(up);
  const days = Math.floor(up / day);
  if (options.has('s')) throw new Exit(strftime('%F %T\n', self.host.bootedAt), 0);
  if (options.has('p')) {
    const parts = Object.entries({ week: Math.floor(days / 7), day: days % 7, hour: c.hour, minute: c.minute }).flatMap(
      ([unit, n]) => (n > 0 ? `${n} ${unit}${n > 1 ? 's' : ''}` : []),
    );
    throw new Exit(`up ${parts.join(', ') || '0 minutes'}\n`, 0);
  }
  const clock = c.hour > 0 ? `${c.hour}:${String(c.minute).padStart(2, '0')}` : `${c.minute} min`;
  const since = `${days > 0 ? `${days} day${days > 1 ? 's' : ''}, ` : ''}${clock}`;
  yield* self.print(` ${strftime('%T', self.clock.now)} up ${since},  1 user,  load average: 0.00, 0.00, 0.00\n`);
  return 0;
});
