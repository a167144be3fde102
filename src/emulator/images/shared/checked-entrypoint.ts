import type { ImageConfig, Process, Program, TreeSource } from '../../host/index.ts';
import { load } from '../../sim/index.ts';

const path = '/usr/local/bin/docker-entrypoint.sh';
const servers = /^(postgres|mysqld|mariadbd)$/;
const passwords = /^(POSTGRES_(PASSWORD|HOST_AUTH_METHOD)|(MYSQL|MARIADB)_(ROOT_PASSWORD|ALLOW_EMPTY|RANDOM_ROOT))/;

/** Without a password or a database, the entrypoint complains about that before the server sees its arguments. */
const reachesServer = ({ env, space: { files } }: Process, data: string): boolean =>
  [...env.keys()].some((name) => passwords.test(name)) || (files.exists(data) && files.list(data).length > 0);

/** Makes the entrypoint among a database image's files exit with 1 for arguments that its server refuses. */
export function withOptionsChecked({ Cmd = [], Volumes = [] }: ImageConfig, files: TreeSource = {}): TreeSource {
  const [[server = ''], [data = ''], entrypoint] = [Cmd, Volumes, files[path]];
  if (!servers.test(server) || typeof entrypoint !== 'function') return files;
  const checked: Program = function* (self) {
    const [, first = '', ...rest] = self.argv;
    const args = servers.test(first) ? rest : first.startsWith('-') ? [first, ...rest] : [];
    if (args.length === 0 || !reachesServer(self, data) || self.host.olderRules?.has('containers are lenient'))
      return yield* entrypoint(self);
    const refusal = (yield* load(() => import('./database-options.ts'))).refusalOf(server, args, self);
    if (refusal === undefined) return yield* entrypoint(self);
    yield* self.printError(refusal);
    return 1;
  };
  return { ...files, [path]: checked };
}
