import { releaseOf } from '../../api/releases.ts';
import type { Process } from '../../host/index.ts';
import { listedVersion } from '../../host/packages.ts';
import type { Co } from '../../sim/index.ts';
import { Failure, program } from '../shared/options.ts';

/** `dockerd --validate`: checks the configuration file. The default one need not exist. */
function* validate(self: Process, given: string | undefined): Co<number> {
  const name = given ?? '/etc/docker/daemon.json';
  const path = self.resolve(name);
  const missing = given === undefined ? undefined : `open ${name}: no such file or directory`;
  const check = self.host.services.get('docker')?.checkConfiguration;
  const problem = check && self.disk.exists(path) ? yield* check(self.disk.readFile(path)) : missing;
  yield* self.printError(
    problem === undefined
      ? 'configuration OK\n'
      : `unable to configure the Docker daemon with file ${name}: ${problem}\n`,
  );
  return problem === undefined ? 0 : 1;
}

/** Prints the daemon's version, or checks its configuration. systemd starts the daemon itself. */
export const main = program(function* (self) {
  const words = self.argv.slice(1).flatMap((word) => /^(--config-file)=(.*)$/.exec(word)?.slice(1) ?? word);
  const at = words.indexOf('--config-file');
  const [, file] = at < 0 ? [] : words.splice(at, 2);
  if (words.join(' ') === '--validate') return yield* validate(self, file);
  if (!/^(-v|--version)$/.test(words[0] ?? ''))
    throw new Failure('a second daemon is not emulated by Swarmbox. Use systemctl start docker.');
  const { version, engine } = releaseOf(listedVersion(self.space.files, 'docker-ce'));
  yield* self.print(`Docker version ${version}, build ${engine[0]}\n`);
  return 0;
});
