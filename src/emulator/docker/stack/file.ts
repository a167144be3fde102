import { Errno } from '../../host/index.ts';
import { load, type Co } from '../../sim/index.ts';
import type { Compose } from '../compose-file/index.ts';
import { Failure, messageOf } from '../failure.ts';
import { parseImage } from '../images.ts';
import type { Call, Command } from '../command.ts';
import { clientTraits } from '../versions.ts';
import { noteDeployment } from './record.ts';

const compose = () => import('../compose-file/index.ts');
export type Composer = Awaited<ReturnType<typeof compose>>;

/** The reader of Compose files. */
export const composer = (): Co<Composer> => load(compose);

/** Turns every error about the file into a Failure. */
function* refusing<T>(work: () => Co<T>): Co<T> {
  try {
    return yield* work();
  } catch (error) {
    if (error instanceof Failure || error instanceof Errno || !(error instanceof Error)) throw error;
    throw new Failure(messageOf(error));
  }
}

/** Each notice begins with its key. */
const keysIn = (notices: string): string[] => notices.match(/^\w+(?=:)/gm) ?? [];

/** Loads the file to deploy and prints which parts a swarm ignores. Models docker/cli stack/loader.LoadComposefile. */
export function* readStack(call: Call): Co<Compose> {
  const { ForbiddenKeys, ignored, load, sourcesOf } = yield* composer();
  return yield* refusing(function* () {
    const { sources, directory } = yield* sourcesOf(call);
    let file: Compose;
    try {
      file = yield* load(call, sources, directory);
    } catch (error) {
      if (!(error instanceof ForbiddenKeys)) throw error;
      noteDeployment(call, { refused: keysIn(error.notices), ignored: [] });
      throw new Failure(`Compose file contains unsupported options:\n\n${error.notices}\n`);
    }
    const { unsupported, deprecated } = ignored(sources);
    noteDeployment(call, { refused: [], ignored: [...(unsupported.match(/\w+/g) ?? []), ...keysIn(deprecated)] });
    if (unsupported) yield* call.self.printError(`Ignoring unsupported options: ${unsupported}\n\n`);
    if (deprecated) yield* call.self.printError(`Ignoring deprecated options:\n\n${deprecated}\n\n`);
    for (const [name, { image = '' }] of Object.entries(file.services)) {
      const invalid = `invalid image reference for service ${name}`;
      if (image === '') throw new Failure(`${invalid}: no image specified`);
      try {
        parseImage(image);
      } catch (error) {
        throw new Failure(`${invalid}: ${messageOf(error)}`);
      }
    }
    return file;
  });
}

/** `docker stack config`. */
export const config: Command = function* (call) {
  const { load, printCompose, sourcesOf } = yield* composer();
  const text = yield* refusing(function* () {
    const { sources, directory } = yield* sourcesOf(call);
    const file = yield* load(call, sources, directory, !call.flags.is('skip-interpolation'));
    return printCompose(file, clientTraits(call.self).keepsLeadingEmptyLines);
  });
  yield* call.self.print(text);
};
