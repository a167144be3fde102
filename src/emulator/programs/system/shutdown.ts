import { hour, second } from '../../sim/index.ts';
import { NotEmulated, program, readOptions } from '../shared/options.ts';

/** Switches the machine off or restarts it: `shutdown`, `reboot`, `poweroff`, `halt`. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, 'r|reboot h|H|P|p|halt|poweroff f|force');
  const [time = 'now'] = options.operands;
  if (name === 'shutdown' && !/^(now|\+?0)$/.test(time))
    throw new NotEmulated('a scheduled shutdown', 'Use shutdown now.');
  const again = (options.last('r', 'h') ?? (name === 'reboot' ? 'r' : 'h')) === 'r';
  const { host } = self;
  if (!options.has('f'))
    self.clock.after(second / 2, () => {
      host.journal.boot.shutDown = self.clock.now;
      host.journal.write({ tag: 'systemd-logind' }, `System is ${again ? 'rebooting' : 'powering down'}.`, 'notice');
      for (const { service } of host.services.values()) service.shutDown?.();
    });
  // The machine takes a second to switch off, and five more to start again.
  self.clock.after(second, () => {
    host.powerOff();
    if (again) self.clock.after(5 * second, () => host.powerOn());
  });
  for (;;) yield* self.sleep(hour);
});
