import { oneOf, program, readOptions } from '../shared/options.ts';
import { bootId, failure, lines, machineId } from './common.ts';

const FILE = '/etc/hostname';

/** Describes the machine, or sets its name: the static one in /etc/hostname, and the kernel's transient one. */
export const main = program(function* (self) {
  const { host, space, disk } = self;
  // There's no password prompt.
  const options = yield* readOptions(self, 'static transient', { inert: 'no-ask-password' });
  const [word = 'status', name, extra] = options.operands;
  const verb = oneOf(word, ['status', 'hostname', 'set-hostname'], 'the command ', {
    others: 'icon-name chassis deployment location set-icon-name set-chassis set-deployment set-location help',
    invalid: failure(`Unknown command verb ${word}.`),
  });
  if ((verb === 'status' ? name : extra) !== undefined) throw failure('Too many arguments.');
  const stored = disk.exists(FILE) ? disk.readFile(FILE).trim() : '';
  if (name !== undefined) {
    const valid = name
      .replace(/[^a-z\d.-]/gi, '')
      .replace(/^[.-]+/, '')
      .slice(0, 64);
    const isStatic = options.has('static') || !options.has('transient');
    if (isStatic) disk.writeFile(FILE, `${valid}\n`);
    if (isStatic || !stored) space.hostname = valid || 'localhost';
    else
      yield* self.printError(
        'Hint: static hostname is already set, so the specified transient hostname will not be used.\n',
      );
    return 0;
  }
  if (verb === 'set-hostname') throw failure('Too few arguments.');
  if (verb === 'hostname' || options.last('static', 'transient')) {
    yield* self.print(`${options.has('static') ? stored : space.hostname}\n`);
    return 0;
  }
  const rows = Object.entries({
    'Static hostname': stored || '(unset)',
    ...(stored !== space.hostname && { 'Transient hostname': space.hostname }),
    'Icon name': 'computer-vm',
    Chassis: 'vm',
    'Machine ID': machineId(host),
    'Boot ID': bootId(host, host.journal.boot),
    Virtualization: host.plug.card.driver === 'vmxnet3' ? 'vmware' : 'kvm',
    'Operating System': 'Debian GNU/Linux 12 (bookworm)',
    Kernel: `Linux ${host.kernelRelease}`,
    Architecture: 'x86-64',
  });
  const width = Math.max(...rows.map(([title]) => title.length));
  yield* self.print(lines(rows.map(([title, value]) => `${title.padStart(width)}: ${value}`)));
  return 0;
});
