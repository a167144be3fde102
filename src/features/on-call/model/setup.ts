import type { OwnRegistries } from '../../../lab/index.ts';
import type { Action, Command } from '../../../lessons/model/schema.ts';
import { fill } from '../../../i18n/text.ts';
import { AppFiles } from './app-files.ts';
import type { App } from './app.ts';
import { dbPassword } from './apps/parts.ts';
import type { CauseDetails, Change, Happening, Line } from './cause.ts';
import { psql } from './changes.ts';
import type { IncidentId } from './id.ts';
import { manager, workers, type Names } from './names.ts';
import type { Oddity } from './oddity.ts';
import { pastOf, tracesOf } from './past.ts';
import { calmSeconds, pagedAfterSeconds, secondsBetweenFaults } from './timing.ts';

/* The actions that deploy an application and then break it. They wait in the shell, so no page has to watch for a state. */

export function commandOf(line: Line, names: Names): Required<Command> {
  const command = typeof line === 'string' ? { host: manager, line } : line;
  return { host: fill(command.host, names, 'en'), line: fill(command.line, names, 'en') };
}

/** The application's private images, with those that the causes add. */
export function registriesFor(app: App, causes: readonly CauseDetails[], names: Names): OwnRegistries {
  const { name, tag, webApp } = app.image;
  const added = causes.flatMap(({ own }) => Object.entries(own?.images ?? {}));
  const logins = causes.flatMap(({ own }) => Object.entries(own?.logins ?? {}));
  return {
    images: {
      [name]: { tags: [tag], webApp },
      ...app.images,
      ...Object.fromEntries(added.map(([image, behavior]) => [fill(image, names, 'en'), behavior])),
    },
    ...(logins.length > 0 ? { logins: Object.fromEntries(logins) } : {}),
  };
}

/** Fills the database, as soon as it accepts connections. */
function insertRows({ items, image }: App): Line {
  const rows = items.map((item) => `('${item}')`).join(', ');
  return {
    host: '{dbHost}',
    line: `sleep 15; until ${psql} -c "INSERT INTO ${image.webApp.table} (name) VALUES ${rows}" 2>/dev/null; do sleep 5; done`,
  };
}

/** Makes every host trust the application's certificate authority, so that `curl` needs no options. */
function trustAuthority({ caFile }: App): Line[] {
  if (caFile === undefined) return [];
  const installed = '/usr/local/share/ca-certificates/company.crt';
  const onWorker = `ssh $host 'mkdir -p $(dirname ${installed}) && cat > ${installed} && update-ca-certificates' < ${installed}`;
  return [
    `mkdir -p $(dirname ${installed}) && cp {folder}/${caFile} ${installed} && update-ca-certificates`,
    `for host in ${workers.join(' ')}; do ${onWorker}; done`,
  ];
}

/**
 * Docker refuses an update as "out of sequence" if Swarm changes the service at the same moment, which an earlier fault may
 * make it do. A failed command would end the set-up, so updates get a second try.
 */
function despiteRace(line: Line | Happening): Line | Happening {
  if (typeof line !== 'string' || !/docker service (update|scale)|\{deploy\}/.test(line)) return line;
  return `docker() { command docker "$@" || { sleep 1; command docker "$@"; }; }; ${line}`;
}

export interface Setup {
  readonly deploy: Action[];
  readonly inject: Action[];
  /** For each cause, the index of the command in `inject` at which it begins. Empty if they all begin together. */
  readonly starts: number[];
}

function actionOf(step: Line | Happening, names: Names): Action {
  if (typeof step === 'string' || 'line' in step) return commandOf(step, names);
  const host = (name: string): string => fill(name, names, 'en');
  if ('between' in step) return { ...step, between: [host(step.between[0]), host(step.between[1])] };
  return 'host' in step ? { ...step, host: host(step.host) } : step;
}

export function setupFor(
  id: IncidentId,
  app: App,
  causes: readonly CauseDetails[],
  oddities: readonly Oddity[],
  names: Names,
): Setup {
  const run = (steps: readonly (Line | Happening)[]): Action[] => steps.map((step) => actionOf(step, names));
  const commandsOf = (changes: readonly (Change | undefined)[]) => changes.flatMap((change) => change?.commands ?? []);
  const files = new AppFiles(app, names);
  /** Applies the edits, and writes the files that differ from `written`. */
  const write = (changes: readonly (Change | undefined)[], written?: ReadonlyMap<string, string>): Action[] => {
    for (const edit of changes.flatMap((change) => change?.edits ?? [])) files.edit(edit);
    return [...files.texts]
      .filter(([name, content]) => written?.get(name) !== content)
      .map(([name, content]) => ({ type: 'file.write', host: manager, path: `${names['folder']}/${name}`, content }));
  };
  const apply = (changes: readonly Change[]): Action[] => {
    const edited = write(changes, files.texts);
    return [...edited, ...run([...(edited.length > 0 ? ['{deploy}'] : []), ...commandsOf(changes).map(despiteRace)])];
  };

  const before = [...oddities, ...causes.map((cause) => cause.before)];
  const tls = app.caFile === undefined ? {} : { caFile: `${names['folder']}/${app.caFile}` };
  const records = app.records && { records: `/${names['records']}` };
  const deploy: Action[] = [
    ...write(before),
    ...run([
      `docker node update --label-add db=true {dbHost} && printf ${dbPassword} | docker secret create db_password -`,
      ...(app.setup ?? []).map((line) => `cd {folder} && ${line}`),
      ...trustAuthority(app),
      ...commandsOf(before),
      '{deploy}',
      insertRows(app),
      `until curl -sm 2 {url} | grep -q '${app.items[0]}'; do sleep 5; done; sleep 10`,
      ...(id.version > 1 ? pastOf(id, causes) : []),
    ]),
    { type: 'traffic', hosts: [manager, ...workers], port: app.port, expect: app.items[0], ...tls, ...records },
    ...run([`sleep ${calmSeconds}`]),
  ];
  if (id.version === 1) {
    const inject = [...apply(causes.map((cause) => cause.inject)), ...run([`sleep ${pagedAfterSeconds}`])];
    return { deploy, inject, starts: [] };
  }

  // A deployment would undo some of the faults that aren't in the files, so those come last.
  const inOrder = causes.toSorted((a, b) => Number(!a.inject.edits) - Number(!b.inject.edits));
  const setup: Setup = { deploy, inject: [], starts: [] };
  for (const cause of inOrder) {
    const pause = `sleep ${cause === inOrder.at(-1) ? pagedAfterSeconds : secondsBetweenFaults}`;
    const actions = [...apply([cause.inject]), ...run([...tracesOf(id, cause), pause])];
    const skipped = actions.findLastIndex((action) => typeof action === 'object' && 'span' in action);
    const start = actions.findIndex((action, i) => i > skipped && typeof action === 'object' && 'line' in action);
    setup.starts[causes.indexOf(cause)] = setup.inject.length + start;
    setup.inject.push(...actions);
  }
  return setup;
}
