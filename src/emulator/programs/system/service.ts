import { Errno, type Process } from '../../host/index.ts';
import { program, readOptions } from '../shared/options.ts';
import { processesSeenBy, programName } from '../shared/processes.ts';

/** Services whose programs have other names. */
const daemons: Readonly<Record<string, string>> = {
  mysql: 'mysqld',
  mariadb: 'mariadbd',
  ssh: 'sshd',
  postgresql: 'postgres',
  'redis-server': 'redis-server',
};

const runs = (self: Process, name: string): boolean =>
  processesSeenBy(self).some((p) => !p.exit && p !== self && programName(p) === name);

/**
 * `service NAME VERB` in a container, which has no systemd: the script in /etc/init.d finds the program and starts or
 * ends it.
 */
export const main = program(function* (self) {
  const [name = '', verb = ''] = (yield* readOptions(self, '')).operands;
  const daemon = daemons[name] ?? name;
  const isThere = name !== '' && (self.which(daemon) !== undefined || runs(self, daemon));
  if (!isThere) {
    yield* self.printError(`${name}: unrecognized service\n`);
    return 1;
  }
  if (verb === 'status') {
    const up = runs(self, daemon);
    yield* self.print(up ? `${name} is running.\n` : `${name} is not running ... failed!\n`);
    return up ? 0 : 3;
  }
  if (!/^(start|stop|restart|reload|force-reload)$/.test(verb)) {
    yield* self.print(`Usage: /etc/init.d/${name} {start|stop|status|restart|reload|force-reload}\n`);
    return 3;
  }
  if (/^(stop|restart)$/.test(verb))
    for (const p of processesSeenBy(self)) if (programName(p) === daemon) self.kill(p.pid, 'SIGTERM');
  if (/^(start|restart)$/.test(verb) && (verb === 'restart' || !runs(self, daemon)))
    try {
      self.spawn({ argv: [daemon] });
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      yield* self.print(`Starting ${name}: ${daemon} failed!\n`);
      return 1;
    }
  yield* self.print(
    `${verb.charAt(0).toUpperCase()}${verb.slice(1)}ing ${name}: ${daemon}.\n`.replace('ping', 'pping'),
  );
  return 0;
});
