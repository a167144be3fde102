import { isBusybox } from '../shared/busybox.ts';
import { program, readOptions } from '../shared/options.ts';
import { neighbours } from './links.ts';
import { hostName } from './names.ts';

/** Prints the hardware addresses of neighbours. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'a|all e n|numeric i|device=');
  const [wanted] = options.operands;
  const isBsd = isBusybox(self) || options.last('a', 'e') === 'a';
  const rows = neighbours(self)
    .filter(
      ({ ip, link }) =>
        (options.value('i') ?? link.name) === link.name && (!wanted || self.space.lookup(wanted)?.includes(ip)),
    )
    .map(({ ip, mac, link, isPermanent }) => {
      const name = options.has('n') ? ip : hostName(self, ip);
      return isBsd
        ? `${name === ip ? '?' : name} (${ip}) at ${mac} [ether] ${isPermanent ? 'PERM ' : ''}on ${link.name}\n`
        : `${name.padEnd(24)} ether   ${mac}   ${(isPermanent ? 'CM' : 'C').padEnd(22)}${link.name}\n`;
    });
  if (rows.length > 0 && !isBsd)
    rows.unshift('Address                  HWtype  HWaddress           Flags Mask            Iface\n');
  yield* self.print(rows.join(''));
  return 0;
});
