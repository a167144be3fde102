import { Exit, NotEmulated, program, readOptions } from '../shared/options.ts';

const FOLDER = '/var/lib/firewalld';

/**
 * The command of firewalld, which guides for CentOS use to open ports. Every interface is in the zone `trusted`, which
 * accepts all connections, so the lists of ports and services make no difference.
 */
export const main = program(function* (self) {
  const usage = (text: string): Exit => new Exit(`usage: see firewall-cmd man page\n${text}\n`, 2);
  const invalid = (word: string): Exit => usage(`firewall-cmd: error: unrecognized arguments: ${word}`);
  const { has, value, values, operands } = yield* readOptions(
    self,
    `add-port= remove-port= add-service= remove-service= list-ports list-services list-all zone= permanent
    reload|complete-reload runtime-to-permanent state get-default-zone get-active-zones`,
    { invalid, status: 2 },
  );
  if (operands.length > 0) throw invalid(operands.join(' '));
  if (self.argv.length === 1) throw usage('No option specified.');
  const zone = value('zone') ?? 'trusted';
  if (zone !== 'trusted' && (has('list-all') || zone !== 'public')) throw new NotEmulated(`the zone ${zone}`);
  const { disk } = self;
  const read = (name: string): string => (disk.exists(`${FOLDER}/${name}`) ? disk.readFile(`${FOLDER}/${name}`) : '');
  const write = (name: string, text: string): void => disk.writeFile(`${FOLDER}/${name}`, text, { parents: true });
  if (has('reload')) write('runtime', read('permanent'));
  if (has('runtime-to-permanent')) write('permanent', read('runtime'));
  const file = has('permanent') ? 'permanent' : 'runtime';
  const entries = new Set(read(file).split('\n'));
  const update = (kind: string, added: readonly string[], removed: readonly string[]): string => {
    const prefix = `${zone} ${kind} `;
    for (const item of added) entries.add(prefix + item);
    for (const item of removed) entries.delete(prefix + item);
    if (added.length + removed.length > 0) write(file, [...entries].join('\n'));
    return [...entries].flatMap((entry) => (entry.startsWith(prefix) ? entry.slice(prefix.length) : [])).join(' ');
  };
  const ports = update('port', values('add-port'), values('remove-port'));
  const services = update('service', values('add-service'), values('remove-service'));
  const answers = [
    ['state', 'running'],
    ['list-ports', ports],
    ['list-services', services],
    ['get-default-zone', 'trusted'],
    ['get-active-zones', 'trusted\n  interfaces: eth0'],
    [
      'list-all',
      `trusted (active)\n  target: ACCEPT\n  icmp-block-inversion: no\n  interfaces: eth0\n  sources: \n  services: ${services}\n  ports: ${ports}\n  protocols: \n  forward: yes\n  masquerade: no\n  forward-ports: \n  source-ports: \n  icmp-blocks: \n  rich rules: `,
    ],
  ] as const;
  yield* self.print(`${answers.find(([name]) => has(name))?.[1] ?? 'success'}\n`);
  return 0;
});
