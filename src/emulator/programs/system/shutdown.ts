import type { Program } from '../../host/index.ts';
import { hour, second } from '../../sim/index.ts';

/** Switches the machine off or restarts it: `shutdown`, `reboot`, `poweroff`, `halt`. */
export const main: Program = function* (self) {
  const name = self.argv[0]?.split('/').pop() ?? '';
  const again = name === 'reboot' || self.argv.includes('-r');
  const { host } = self;
  self.clock.after(second / 2, () => {
    for (const service of host.services.values()) service.shutDown?.();
  });
  // The machine takes a second to switch off, and five more to start again.
  self.clock.after(second, () => {
    host.powerOff();
    if (again) self.clock.after(5 * second, () => host.powerOn());
  });
  for (;;) yield* self.sleep(hour);
};
