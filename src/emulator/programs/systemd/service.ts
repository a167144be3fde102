import { program, readOptions } from '../shared/options.ts';
import { failure, lines } from './common.ts';
import { systemctl } from './systemctl.ts';
import { matching, named } from './units.ts';

/**
 * `service NAME VERB`: Debian's script, which calls systemctl. It means to stop a service's sockets as well, but doesn't
 * find them in the list that systemd has printed since version 246 (init-system-helpers 1.65).
 */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'status-all full-restart');
  if (options.has('status-all')) {
    const scripts = matching(self.host, ['docker.service', 'ssh.service']);
    yield* self.print(lines(scripts.map(({ active, service }) => ` [ ${active ? '+' : '-'} ]  ${service.name}`)));
    return 0;
  }
  const [name, verb = options.has('full-restart') ? 'restart' : ''] = options.operands;
  if (!name) throw failure('Usage: service < option > | --status-all | [ service_name [ command | --full-restart ] ]');
  if (typeof named(self.host, [name])[0] !== 'object') throw failure(`${name}: unrecognized service`);
  if (!/^(start|stop|status|(try-)?restart|(force-)?reload)$/.test(verb))
    throw failure(`Usage: /etc/init.d/${name} {start|stop|restart|status}`);
  return yield* systemctl(self, [verb, name]);
});
