import type { Process } from '../host/index.ts';
import { NetError, type HttpHandler } from '../net/index.ts';
import { second, sleep, type Co } from '../sim/index.ts';
import type { Daemon } from './daemon.ts';
import { printLine } from './log.ts';
import { tcpAddresses } from './settings.ts';

/**
 * Serves the API on the TCP addresses of the setting `hosts`, with the warnings and delays of recording 131. Returns the
 * addresses, or undefined if the daemon can't start.
 */
export function* listen(
  daemon: Daemon,
  self: Process,
  api: HttpHandler,
  isReady: () => boolean,
): Co<string[] | undefined> {
  const { clock, log, settings } = daemon;
  const own = [...self.space.interfaces.values()].map(({ address }) => address.split('/')[0]);
  const addresses: string[] = [];
  for (const [ip, port] of tcpAddresses(settings)) {
    const warn = (message: string): void => log('warning', message, { host: `tcp://${ip}:${port}` });
    const isLocal = ip.startsWith('127.');
    warn(
      'Binding to IP address without --tlsverify is insecure and gives root access on this machine to everyone who has access to your network.',
    );
    warn(
      'Binding to an IP address, even on localhost, can also give access to scripts run in a browser. Be safe out there!',
    );
    yield* sleep(clock, second);
    if (!isLocal && settings['tls'] !== false && settings['tlsverify'] !== false) {
      warn(
        'Binding to an IP address without --tlsverify is deprecated. Startup is intentionally being slowed down to show this message',
      );
      warn("You can override this by explicitly specifying '--tls=false' or '--tlsverify=false'");
      warn(
        'Support for listening on TCP without authentication or explicit intent to run without authentication will be removed in the next release',
      );
      yield* sleep(clock, 15 * second);
    }
    if (self.exit) break;
    const isForeign = !isLocal && ip !== '0.0.0.0' && !own.includes(ip);
    try {
      if (!isForeign)
        self.serve(port, function* (request, from) {
          if (!isReady() || (isLocal && !from.startsWith('127.'))) throw new NetError('connection refused');
          return yield* api(request, from);
        });
    } catch (error) {
      if (!(error instanceof NetError)) throw error;
      return refuse(`${ip}:${port}`, error.message);
    }
    if (isForeign) return refuse(`${ip}:${port}`, 'cannot assign requested address');
    (self.boundTo ??= {})[port] = ip;
    addresses.push(`${ip === '0.0.0.0' ? '[::]' : ip}:${port}`);
  }
  return addresses;

  function refuse(address: string, reason: string): undefined {
    printLine(daemon, `failed to load listeners: listen tcp ${address}: bind: ${reason}`);
  }
}
