import type { BuildItem } from '../../api/index.ts';
import { entriesOf } from '../../host/archives/tar-files.ts';
import { packArchive } from '../../host/archives/tar.ts';
import { utf8Length } from '../../host/index.ts';
import { Failure } from '../failure.ts';
import { humanSize } from '../format/units.ts';
import { accessFile } from '../local-files.ts';
import type { Command } from '../command.ts';

/** `docker build` with DOCKER_BUILDKIT=0, which uses the older builder instead of BuildKit. */
export const build: Command = function* ({ self, api, flags, args }) {
  const path = args[0] as string;
  const directory = self.resolve(path);
  const { files } = self.space;
  if (path === '-') throw new Failure('a build context on standard input is not emulated by Swarmbox without BuildKit');
  if (!files.exists(directory) || files.stat(directory).kind !== 'directory')
    throw new Failure(`unable to prepare context: path ${JSON.stringify(path)} not found`);
  const file = flags.text('file');
  const whole = file === '' ? `${directory}/Dockerfile` : self.resolve(file);
  if (!files.exists(whole))
    throw new Failure(
      `unable to prepare context: unable to evaluate symlinks in Dockerfile path: lstat ${whole}: no such file or directory`,
    );
  if (!whole.startsWith(`${directory}/`) && directory !== '/')
    throw new Failure('a Dockerfile outside of the build context is not emulated by Swarmbox without BuildKit');
  const archive = packArchive(accessFile('read', directory, () => entriesOf(files, directory, '', false)));
  const quiet = flags.is('quiet');
  if (!quiet) {
    const size = humanSize(utf8Length(archive));
    yield* self.print(`Sending build context to Docker daemon  ${size}\r\r\n`);
  }
  const values = (name: string): string =>
    flags.has(name) ? JSON.stringify(Object.fromEntries(flags.all(name).map((pair) => pair.split(/=(.*)/s)))) : '';
  const items = yield* api.stream<BuildItem>('POST', '/build', {
    query: {
      t: flags.all('tag').join(','),
      dockerfile: whole.slice(directory.length).replace(/^\//, ''),
      buildargs: values('build-arg'),
      labels: values('label'),
      target: flags.text('target'),
      nocache: flags.is('no-cache'),
      pull: flags.is('pull'),
      networkmode: flags.text('network'),
      q: quiet,
    },
    body: archive,
    headers: { 'content-type': 'application/x-tar' },
  });
  for (let item = yield* items.receive(); item !== undefined; item = yield* items.receive()) {
    if (item.error !== undefined) throw new Failure(item.error, item.errorDetail?.code);
    if (item.stream !== undefined) yield* self.print(item.stream);
  }
};
