import type { Process } from '../../host/index.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** The line of /etc/hosts with the host's own name: its address, full name and aliases. */
function entryInHosts(self: Process): string[] {
  const { files, hostname: own } = self.space;
  const lines = files.exists('/etc/hosts') ? files.readFile('/etc/hosts').split('\n') : [];
  const rows = lines.map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
  return rows.find(([, ...names]) => names.includes(own)) ?? [];
}

/** Prints the name of the machine, or sets it until the next boot. */
export const main = program(function* (self) {
  const { space } = self;
  const options = yield* readOptions(self, 'i|ip-address I|all-ip-addresses s|short f|fqdn|long d|domain F|file=');
  const file = options.value('F');
  const name =
    file === undefined ? options.operands[0] : self.disk.readFile(self.resolve(file)).replace(/^#.*/gm, '').trim();
  if (name !== undefined) {
    if (!/^[a-z\d]([a-z\d.-]{0,62}[a-z\d])?$/i.test(name)) throw new Failure('the specified hostname is invalid');
    if (self.user.uid !== 0) throw new Failure('you must be root to change the host name');
    space.hostname = name;
    return 0;
  }
  const addresses = [...space.interfaces.values()].map(({ address }) => address.replace(/\/.*/, '')).join(' ');
  const [address = addresses, full = space.hostname] = entryInHosts(self);
  const answers = {
    I: `${addresses} `,
    i: address,
    s: space.hostname.split('.')[0],
    f: full,
    d: full.replace(/^[^.]*\.?/, ''),
  };
  const asked = options.last('I', 'i', 's', 'f', 'd');
  const answer = asked ? answers[asked] : space.hostname;
  if (answer) yield* self.print(`${answer}\n`);
  return 0;
});
