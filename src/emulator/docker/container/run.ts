import type { ContainerCreate } from '../../api/index.ts';
import { Errno, type OpenFile } from '../../host/index.ts';
import { Channel, type Co } from '../../sim/index.ts';
import { DaemonError, Failure, messageOf } from '../failure.ts';
import { Future } from './future.ts';
import { parseImage, withTag } from '../images.ts';
import { checkPlatform } from '../flags/platform.ts';
import { pull } from '../pull.ts';
import { pathOf } from '../service/find.ts';
import type { Call, Command } from '../command.ts';
import { clientTraits } from '../versions.ts';
import { configOf } from './config.ts';
import { attachTo, checkDetachKeys, checkTerminal, joinStreams, proxySignals } from './streams.ts';

/** `docker run`. */
export const run: Command = function* (call) {
  const { self, flags } = call;
  const config = yield* asUsage(call, checkedConfig(call));
  const detached = flags.is('detach');
  if (!detached) checkTerminal(call, config.AttachStdin ?? false, config.Tty ?? false);
  else if (flags.has('attach')) throw new Failure('conflicting options: cannot specify both --attach and --detach');
  checkDetachKeys(call);
  const wanted: ContainerCreate = detached
    ? { ...config, AttachStdin: false, AttachStdout: false, AttachStderr: false, StdinOnce: false }
    : config;
  const id = yield* asStatus(createOne(call, wanted));
  const attached = wanted.AttachStdin || wanted.AttachStdout || wanted.AttachStderr;
  if (!attached) {
    yield* self.print(`${id}\n`);
    yield* start(call, id);
    return 0;
  }
  return yield* runAttached(call, id, wanted);
};

function* start({ api }: Call, id: string): Co<void> {
  yield* asStatus(api.post(pathOf('containers', id, '/start')));
}

function* runAttached(call: Call, id: string, config: ContainerCreate): Co<number> {
  const { self, flags } = call;
  const tty = config.Tty ?? false;
  const stop = flags.has('sig-proxy') && !flags.is('sig-proxy') ? undefined : proxySignals(call, id);
  try {
    const input = config.AttachStdin ? new Channel<string>() : undefined;
    const frames = yield* attachTo(call, id, input);
    const condition = config.HostConfig?.AutoRemove ? 'removed' : 'next-exit';
    const ended = new Future(self.clock, waitFor(call, id, condition));
    yield* start(call, id);
    const how = yield* joinStreams(call, { kind: 'containers', id, tty }, frames, input);
    return how === 'detached' ? 0 : yield* asStatus(ended.result());
  } finally {
    stop?.();
  }
}

/** The exit code of a container, once it has one. */
export function* waitFor({ api }: Call, id: string, condition: string): Co<number> {
  const answer = yield* api.post<{ StatusCode: number; Error?: { Message: string } | null }>(
    pathOf('containers', id, '/wait'),
    undefined,
    { condition },
  );
  if (answer.Error?.Message) throw new Failure(answer.Error.Message, 125);
  return answer.StatusCode;
}

/** `docker create`. */
export const createContainer: Command = function* (call) {
  const config = yield* asUsage(call, checkedConfig(call));
  const id = yield* createOne(call, config);
  yield* call.self.print(`${id}\n`);
};

function* checkedConfig(call: Call): Co<ContainerCreate> {
  const policy = call.flags.text('pull', 'missing');
  if (!['', 'always', 'missing', 'never'].includes(policy))
    throw new Failure(`invalid pull option: '${policy}': must be one of "always", "missing" or "never"`);
  return yield* configOf(call);
}

/** Creates a container and writes its ID to the file of `--cidfile`. If creating it fails, removes the file. */
function* createOne(call: Call, config: ContainerCreate): Co<string> {
  const { self, flags } = call;
  const image = imageOf(config.Image);
  checkPlatform(flags.text('platform'), clientTraits(self).checksEarly ? '' : 'error parsing specified platform: ');
  const file = flags.text('cidfile');
  if (file === '') return yield* createPulling(call, config, image);
  const written = yield* idFile(call, file);
  let id = '';
  try {
    id = yield* createPulling(call, config, image);
    yield* written.write(id);
    return id;
  } finally {
    written.close();
    if (id === '') self.space.files.remove(self.resolve(file));
  }
}

/** Creates a container, and first pulls its image if that is missing. */
function* createPulling(call: Call, config: ContainerCreate, image: string): Co<string> {
  const { self, api, flags } = call;
  const policy = flags.text('pull', 'missing');
  const quiet = flags.is('quiet');
  if (policy === 'always') yield* pull(call, image, { quiet, error: true });
  const create = (): Co<{ Id: string; Warnings: string[] | null }> =>
    api.post('/containers/create', config, { name: flags.text('name') });
  let answer: { Id: string; Warnings: string[] | null };
  try {
    answer = yield* create();
  } catch (error) {
    // The client interprets any 404 as a missing image.
    const missing = error instanceof DaemonError && error.status === 404;
    if (!missing || policy !== 'missing') throw error;
    if (!quiet) yield* self.printError(`Unable to find image '${image}' locally\n`);
    yield* pull(call, image, { quiet, error: true });
    answer = yield* create();
  }
  for (const warning of answer.Warnings ?? []) yield* self.printError(`WARNING: ${warning}\n`);
  return answer.Id;
}

/** Creates the file of `--cidfile`, which must not exist. */
function* idFile({ self }: Call, path: string): Co<OpenFile> {
  if (self.space.files.exists(self.resolve(path)))
    throw new Failure(`container ID file found, make sure the other container isn't running or delete ${path}`);
  try {
    return yield* self.open(path, 'w');
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    throw new Failure(`failed to create the container ID file: open ${path}: ${error.message.toLowerCase()}`);
  }
}

function imageOf(text: string): string {
  try {
    parseImage(text);
    return withTag(text);
  } catch (error) {
    throw new Failure(messageOf(error));
  }
}

/** Throws Failure for contradicting flags, with a hint and exit status 125. */
function* asUsage<T>({ path }: Call, co: Co<T>): Co<T> {
  try {
    return yield* co;
  } catch (error) {
    if (!(error instanceof Failure) || error instanceof DaemonError) throw error;
    const name = path.split(' ').at(-1) as string;
    throw new Failure(`docker: ${error.message}\n\nRun 'docker ${name} --help' for more information`, 125);
  }
}

/**
 * The exit status for an error of the engine: 127 if the program is missing, 126 if it may not be executed, otherwise
 * 125.
 */
function* asStatus<T>(co: Co<T>): Co<T> {
  try {
    return yield* co;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    const { message } = error;
    const exit = /executable file not found|no such file or directory/.test(message)
      ? 127
      : /permission denied|is a directory/.test(message)
        ? 126
        : 125;
    throw new Failure(`docker: ${message}\n\nRun 'docker run --help' for more information`, exit);
  }
}
