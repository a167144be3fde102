import type { Config, Secret } from '../api/index.ts';
import type { Co } from '../sim/index.ts';
import { toBase64 } from '../text/base64.ts';
import { forEach } from './each.ts';
import { Failure } from './failure.ts';
import { readInput } from './local-files.ts';
import { filtersOf } from './flags/filters.ts';
import { pairs } from './flags/text.ts';
import { list, type Listing } from './format/listing.ts';
import { byName } from './format/sort.ts';
import { labelsText } from './format/text.ts';
import { ago } from './format/units.ts';
import type { Call, Command } from './command.ts';
import { inspect } from './inspect.ts';
import { pathOf } from './service/find.ts';

/* What `docker secret` and `docker config` have in common: both store named data that services mount. */

/**
 * The content of a file, or of standard input for `-`. Throws a Failure with the text from `failed` if it is empty or
 * unreadable.
 */
export function* content({ self }: Call, path: string, failed: (reason: string) => string): Co<string> {
  const explain = (problem: string): string =>
    failed(`error reading from ${path === '-' ? 'STDIN' : path}: ${problem}`);
  const text = yield* readInput(self, path, explain);
  if (text === '') throw new Failure(explain('data is empty'));
  return text;
}

/** Creates a secret or config and prints its ID. */
export function* createPayload(call: Call, kind: 'secrets' | 'configs', data: string | undefined): Co<void> {
  const { self, api, flags, args } = call;
  const driver = flags.text('driver');
  const templating = flags.text('template-driver');
  const { ID } = yield* api.post<{ ID: string }>(`/${kind}/create`, {
    Name: args[0],
    Labels: pairs(flags.all('label')),
    ...(data === undefined ? {} : { Data: toBase64(data) }),
    ...(driver ? { Driver: { Name: driver } } : {}),
    ...(templating ? { Templating: { Name: templating } } : {}),
  });
  yield* self.print(`${ID}\n`);
}

/** `docker secret ls`, `docker config ls`. */
export const listPayloads = (kind: 'secrets' | 'configs', listing: Listing): Command =>
  function* (call) {
    const { self, api, flags } = call;
    const found = yield* api.get<(Secret & Config)[]>(`/${kind}`, { filters: filtersOf(flags) });
    const { now } = self.clock;
    const rows = byName(found, ({ Spec }) => Spec.Name).map(({ ID, Spec, CreatedAt, UpdatedAt }) => ({
      ID,
      Name: Spec.Name,
      ...(kind === 'secrets' ? { Driver: Spec.Driver?.Name ?? '' } : {}),
      CreatedAt: ago(now, CreatedAt),
      UpdatedAt: ago(now, UpdatedAt),
      Labels: labelsText(Spec.Labels),
      Label: (name: string) => Spec.Labels?.[name] ?? '',
    }));
    yield* list(call, listing, rows, flags.text('format'), flags.is('quiet'));
  };

/** `docker secret rm`, `docker config rm`. */
export const removePayloads = (kind: 'secrets' | 'configs'): Command =>
  function* (call) {
    yield* forEach(call, (name) => call.api.delete(pathOf(kind, name)));
  };

/** `docker secret inspect`, `docker config inspect`. `pretty` returns the lines that `--pretty` prints. */
export const inspectPayloads = (kind: 'secrets' | 'configs', pretty: (payload: Secret & Config) => string[]): Command =>
  function* (call) {
    const { self, api, flags, args } = call;
    const get = (name: string) => api.get<Secret & Config>(pathOf(kind, name));
    if (!flags.is('pretty') && flags.text('format') !== 'pretty')
      return yield* inspect(call, get, { struct: kind === 'secrets' ? 'swarm.Secret' : 'swarm.Config', raw: true });
    for (const name of args) yield* self.print(`${pretty(yield* get(name)).join('\n')}\n`);
  };

/** The section of `--pretty` with the labels, if there are any. */
export function labelLines(labels: Readonly<Record<string, string>> | null | undefined): string[] {
  const sorted = Object.entries(labels ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
  return sorted.length > 0 ? ['Labels:', ...sorted.map(([key, value]) => ` - ${key}${value ? `=${value}` : ''}`)] : [];
}
