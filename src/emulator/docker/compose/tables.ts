import { TypedRegExp } from '../../text/regex.ts';
import { Failure } from '../failure.ts';
import { filtersOf } from '../flags/filters.ts';
import { columns } from '../format/columns.ts';
import { compactJson } from '../format/json.ts';
import { shortId } from '../format/text.ts';
import { humanSize } from '../format/units.ts';
import { parseImage } from '../images.ts';
import type { Co } from '../../sim/index.ts';
import type { Call, Command } from '../command.ts';
import { containersOf, nameOf, serviceName, type Listed } from './containers.ts';
import { label } from './create.ts';
import { projectOf } from './project.ts';

/** Prints a table with Compose's wide columns, or its rows as JSON. */
function* print(
  { self, flags }: Call,
  headers: string,
  lines: readonly string[],
  rows: readonly Readonly<Record<string, string | number>>[],
): Co<void> {
  const isJson = flags.text('format') === 'json';
  yield* self.print(isJson ? `${compactJson(rows)}\n` : columns([headers, ...lines], 20));
}

/** Whether a name matches a regular expression. An invalid one matches nothing, as in the engine's filters. */
function matches(name: string, pattern: string): boolean {
  try {
    return new TypedRegExp(pattern).test(name);
  } catch (error) {
    if (error instanceof SyntaxError) return false;
    throw error;
  }
}

/** `docker compose ls`: the projects of this engine. */
export const ls: Command = function* (call) {
  const { self, api, flags } = call;
  const { name: names = [], ...others } = filtersOf(flags);
  for (const key of Object.keys(others)) throw new Failure(`invalid filter '${key}'`);
  const filters = { label: [label('project'), label('config-hash')] };
  const found = yield* api.get<Listed[]>('/containers/json', { all: flags.is('all'), filters });
  const projects = new Map<string, Listed[]>();
  for (const each of found) {
    const name = each.Labels[label('project')] ?? '';
    projects.set(name, [...(projects.get(name) ?? []), each]);
  }
  const rows = [...projects]
    .filter(([name]) => names.length === 0 || names.some((pattern) => matches(name, pattern)))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([Name, containers]) => {
      const states = [...new Set(containers.map(({ State }) => State))].sort();
      const Status = states.map((state) => `${state}(${containers.filter(({ State }) => State === state).length})`);
      const files = containers.flatMap(({ Labels }) => (Labels[label('project.config_files')] ?? '').split(','));
      return { Name, Status: Status.join(', '), ConfigFiles: [...new Set(files)].join(',') };
    });
  if (flags.is('quiet')) return yield* self.print(rows.map(({ Name }) => `${Name}\n`).join(''));
  const lines = rows.map(({ Name, Status, ConfigFiles }) => `${Name}\t${Status}\t${ConfigFiles}`);
  yield* print(call, 'NAME\tSTATUS\tCONFIG FILES', lines, rows);
};

/** `docker compose images`: the images of a project's containers. */
export const images: Command = function* (call) {
  const { self, api, flags, args } = call;
  const project = yield* projectOf(call);
  const rows = [];
  for (const each of yield* containersOf(call, project.name, true, true)) {
    if (args.length > 0 && !args.includes(serviceName(each))) continue;
    const { Id: ID, Size } = yield* api.get<{ Id: string; Size: number }>(`/images/${encodeURI(each.Image)}/json`);
    const { name, tag = 'latest' } = parseImage(each.Image);
    rows.push({ ID, ContainerName: nameOf(each), Repository: name, Tag: tag, Size });
  }
  if (flags.is('quiet')) {
    const ids = new Set(rows.map(({ ID }) => ID.replace(/^sha256:/, '')));
    return yield* self.print([...ids].map((id) => `${id}\n`).join(''));
  }
  const lines = rows.map(({ ID, ContainerName, Repository, Tag, Size }) =>
    [ContainerName, Repository, Tag, shortId(ID), humanSize(Size, 3)].join('\t'),
  );
  yield* print(call, 'CONTAINER\tREPOSITORY\tTAG\tIMAGE ID\tSIZE', lines, rows);
};
