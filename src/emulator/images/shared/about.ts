import type { ImageConfig, Process, Program, TreeSource } from '../../host/index.ts';
import { load, type Co } from '../../sim/index.ts';
import { passesOptions } from './daemon.ts';

/* The flags with which a program prints its version or its help, and exits. */

export type InfoRequest = 'version' | 'help';

/** Programs whose `-v` prints the version. For the others it usually means "verbose". */
const lowerCaseV =
  /^(haproxy|caddy|grafana(-server)?|php(-fpm)?|ruby|perl|node|nginx|openresty|httpd|apache2|lighttpd|squid|named|dnsmasq|consul|vault|nomad|terraform|minio|mc|gitea|cloudflared|registry|(nats|redis|valkey|keydb)-server)$/;

/** What the arguments of a program ask about it; undefined if they ask it to work. */
export function questionIn(program: string, args: readonly string[]): InfoRequest | undefined {
  const line = args.join(' ');
  // For many other programs, -h names a host.
  if (program === 'traefik' && args.includes('-h')) return 'help';
  if (args.includes('--help') || /^(-h|-help|-\?|help)$/.test(line)) return 'help';
  if (/^-vv?$/.test(line)) return lowerCaseV.test(program) ? 'version' : undefined;
  // The -V of NATS turns on tracing.
  if (line === '-V') return program === 'nats-server' ? undefined : 'version';
  return /^(-version|version|([\w.-]+ )?--version)$/.test(line) ? 'version' : undefined;
}

export function* answerAbout(self: Process, program: string, question: InfoRequest, version = ''): Co<number> {
  const { helpText, versionText } = yield* load(() => import('./about-texts.ts'));
  yield* self.print(question === 'help' ? helpText(program) : versionText(program, version));
  return 0;
}

/** Emulated servers. Each prints its version by itself, in its own format. */
const servers =
  /^(nginx|httpd(-foreground)?|redis-server|mysqld|mariadbd|postgres|registry|traefik|prometheus|promtool|node_exporter|whoami)$/;

export const baseOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Makes the emulated servers among an image's files, and the entrypoint that starts them, answer their help flags. */
export function withHelp({ Cmd = [] }: ImageConfig, files: TreeSource = {}): TreeSource {
  const names = [...Cmd.slice(0, 1), ...Object.keys(files)].map(baseOf).filter((name) => servers.test(name));
  const [main] = names;
  if (main === undefined) return files;
  const helping = (name: string, program: Program): Program =>
    function* (self) {
      const args = self.argv.slice(1);
      // An entrypoint passes flags to its server, and runs anything else as a command.
      const [asked = '', ...rest] = names.includes(name)
        ? [name, ...args]
        : (args[0]?.startsWith('-') && passesOptions(self, main)) || (main === 'traefik' && args[0] === 'healthcheck')
          ? [main, ...args]
          : args;
      const helps = names.includes(asked) && questionIn(asked, rest) === 'help';
      return yield* helps ? answerAbout(self, asked, 'help') : program(self);
    };
  return Object.fromEntries(
    Object.entries(files).map(([path, file]) => {
      const name = baseOf(path);
      const starts = names.includes(name) || name.endsWith('entrypoint.sh');
      return [path, starts && typeof file === 'function' ? helping(name, file) : file];
    }),
  );
}

/** Makes the main program of a sample application answer both kinds of flags. */
export function withAnswers({ Entrypoint, Cmd }: ImageConfig, files: TreeSource, version: string): TreeSource {
  const main = baseOf((Entrypoint ?? Cmd)?.[0] ?? '');
  const answering = (program: Program): Program =>
    function* (self) {
      const question = questionIn(main, self.argv.slice(1));
      return yield* question ? answerAbout(self, main, question, version) : program(self);
    };
  return Object.fromEntries(
    Object.entries(files).map(([path, file]) => [
      path,
      baseOf(path) === main && typeof file === 'function' ? answering(file) : file,
    ]),
  );
}
