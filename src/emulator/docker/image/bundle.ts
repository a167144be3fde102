import { Failure } from '../failure.ts';
import { accessFile, checkOutputPath, readInput, readLocalFile, writeLocalFile } from '../local-files.ts';
import { parseImageOf, showProgress, type ProgressItem } from '../pull.ts';
import type { Flags } from '../flags/flags.ts';
import { checkPlatform } from '../flags/platform.ts';
import type { Command } from '../command.ts';

/* Images in tar archives. */

function checkPlatforms(flags: Flags): void {
  // Client 29 takes a list, where 28 takes the last value.
  for (const each of [flags.get<string | string[]>('platform') ?? []].flat()) checkPlatform(each, 'invalid platform: ');
}

/** `docker save`. */
export const save: Command = function* ({ self, api, flags, args }) {
  checkPlatforms(flags);
  const output = flags.text('output');
  if (output === '' && self.stdout.terminal)
    throw new Failure('cowardly refusing to save to a terminal. Use the -o flag or redirect');
  const explain = (problem: string): string => `failed to save image: ${problem}`;
  if (output !== '') checkOutputPath(self, output, explain);
  const names = args.map((name) => `names=${encodeURIComponent(name)}`).join('&');
  const archive = yield* api.get<string>(`/images/get?${names}`);
  if (output === '') return yield* self.print(archive);
  yield* writeLocalFile(self, output, archive, explain);
  accessFile('write', output, () => self.space.files.chmod(self.resolve(output), 0o600), explain);
};

/** `docker load`. */
export const loadImages: Command = function* (call) {
  const { self, api, flags } = call;
  const input = flags.text('input');
  if (input === '' && self.stdin.terminal) throw new Failure('requested load from stdin, but stdin is empty');
  checkPlatforms(flags);
  const body = input === '' ? yield* self.readAll(self.stdin) : yield* readLocalFile(self, input);
  const quiet = flags.is('quiet') || !self.stdout.terminal;
  const stream = yield* api.stream<ProgressItem>('POST', '/images/load', {
    query: { quiet: quiet ? '1' : '0' },
    headers: { 'content-type': 'application/x-tar' },
    body,
  });
  yield* showProgress(call, stream);
};

/** `docker import`. */
export const importImage: Command = function* (call) {
  const { self, api, flags, args } = call;
  const [source = '', repo = ''] = args;
  const remote = /^https?:\/\//.test(source);
  const body = remote ? undefined : yield* readInput(self, source);
  if (repo !== '') parseImageOf(repo);
  const changes = flags.all('change').map((change) => `&changes=${encodeURIComponent(change)}`);
  const query = `fromSrc=${encodeURIComponent(remote ? source : '-')}&repo=${encodeURIComponent(repo)}`;
  const message = `&message=${encodeURIComponent(flags.text('message'))}`;
  const stream = yield* api.stream<ProgressItem>('POST', `/images/create?${query}${message}${changes.join('')}`, {
    body,
  });
  yield* showProgress(call, stream);
};
