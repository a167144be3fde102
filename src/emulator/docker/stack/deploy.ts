import type { Co } from '../../sim/index.ts';
import type { Call, Command } from '../command.ts';
import { Failure, messageOf } from '../failure.ts';
import { waitOnService } from '../service/progress.ts';
import { composer, readStack } from './file.ts';
import { checkName } from './list.ts';
import { prune, sendFiles, sendNetworks, sendServices, type Target } from './send.ts';

const notice =
  'Since --detach=false was not specified, tasks will be created in the background.\n' +
  'In a future release, --detach=false will become the default.\n';
const notManager =
  'this node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again';

/** `docker stack deploy`. What a service needs is sent before it. */
export const deploy: Command = function* (call) {
  const target = yield* prepare(call);
  if (call.flags.is('prune')) yield* prune(target);
  yield* sendNetworks(target);
  yield* sendFiles(target, 'secret');
  yield* sendFiles(target, 'config');
  const ids = yield* sendServices(target);
  if (call.flags.has('detach') && !call.flags.is('detach')) yield* waitOnAll(call, ids);
};

/** Reads the file and checks the command, before anything is sent. */
function* prepare(call: Call): Co<Target> {
  const { self, api, flags, args } = call;
  const stack = checkName(args[0] as string);
  const file = yield* readStack(call);
  const resolve = flags.text('resolve-image', 'always');
  if (resolve !== 'always' && resolve !== 'changed' && resolve !== 'never')
    throw new Failure(`Invalid option ${resolve} for flag --resolve-image`);
  if (!flags.has('detach')) yield* self.printError(notice);
  const info = yield* api.get<{ Swarm: { ControlAvailable?: boolean } }>('/info');
  if (!info.Swarm.ControlAvailable) throw new Failure(notManager);
  const compose = yield* composer();
  yield* compose.warnOfShortfalls(call, compose.stackSettings(file));
  return { call, compose, stack, file, resolve };
}

/** Waits for one service after the other. Those that fail are reported together at the end. */
function* waitOnAll({ self, api, flags }: Call, ids: readonly string[]): Co<void> {
  const failed: string[] = [];
  for (const id of ids)
    try {
      yield* waitOnService(self, api, id, flags.is('quiet'));
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      failed.push(`${id}: ${messageOf(error)}`);
    }
  if (failed.length > 0) throw new Failure(failed.join('\n'));
}
