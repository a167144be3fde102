import { packArchive, unpackArchive, type ArchiveEntry } from '../../host/archives/tar.ts';
import { readConfig, writeConfig } from '../config-file.ts';
import { Failure, messageOf } from '../failure.ts';
import { list, type Listing } from '../format/listing.ts';
import { inspect } from '../inspect.ts';
import { accessFile, readInput } from '../local-files.ts';
import { contextSpecs } from './usage.ts';
import type { Call, Command, Group } from '../command.ts';
import {
  contexts,
  findContext,
  hasContext,
  parseContext,
  placesOf,
  removeContext,
  saveContext,
  type Context,
} from './store.ts';
import { sshUrlProblem } from './ssh-failure.ts';

const aboutDefault = 'Current DOCKER_HOST based configuration';
const overridden = (which: string): string =>
  `Warning: DOCKER_HOST environment variable overrides the active context. To use ${which}, either set the global --context flag, or unset DOCKER_HOST environment variable.\n`;

/** The context that DOCKER_HOST, or nothing, stands for. */
const defaultContext = ({ self }: Call): Context => ({
  Name: 'default',
  Metadata: {},
  Endpoints: { docker: { Host: self.env.get('DOCKER_HOST') || 'unix:///var/run/docker.sock', SkipTLSVerify: false } },
});

const find = (call: Call, name: string): Context =>
  name === 'default' ? defaultContext(call) : findContext(call.self, name);

function checkName(name: string): void {
  if (name === 'default') throw new Failure('"default" is a reserved context name');
  if (!/^[a-zA-Z0-9][a-zA-Z0-9_.+-]+$/.test(name))
    throw new Failure(
      `context name "${name}" is invalid, names are validated against regexp "^[a-zA-Z0-9][a-zA-Z0-9_.+-]+$"`,
    );
}

function checkNew({ self }: Call, name: string): void {
  checkName(name);
  if (hasContext(self, name)) throw new Failure(`context "${name}" already exists`);
}

const listing: Listing = {
  type: '*formatter.clientContextContext',
  headers: { Name: 'NAME', Description: 'DESCRIPTION', DockerEndpoint: 'DOCKER ENDPOINT', Error: 'ERROR' },
  show: ['Marked', 'Description', 'DockerEndpoint', 'Error'],
  quiet: 'Name',
};

const ls: Command = function* (call) {
  const { self, api, flags } = call;
  const current = api.context;
  const known = [{ ...defaultContext(call), Metadata: { Description: aboutDefault } }, ...contexts(self)];
  const rows = known.map(({ Name, Metadata, Endpoints }) => ({
    Name,
    Description: Metadata.Description ?? '',
    DockerEndpoint: Endpoints.docker.Host,
    Error: '',
    Current: Name === current,
  }));
  if (!rows.some((row) => row.Current)) rows.push({ ...lost(self, current), Current: true });
  rows.sort((a, b) => (a.Name < b.Name ? -1 : 1));
  const format = flags.text('format');
  const plain = format === '' || format === 'table';
  const shown = plain
    ? rows.map((row) => ({ ...row, Error: shortened(row.Error), Marked: row.Name + (row.Current ? ' *' : '') }))
    : rows;
  const headers = plain ? { ...listing.headers, Marked: 'NAME' } : listing.headers;
  yield* list(call, { ...listing, headers }, shown, format, flags.is('quiet'));
  if (self.env.get('DOCKER_HOST')) yield* self.printError(overridden('a context'));
};

/** The table has room for this many characters of an error. */
const roomForError = 45;
const shortened = (text: string): string => (text.length > roomForError ? `${text.slice(0, roomForError - 1)}…` : text);

/** The row of a context in use that is gone. */
function lost(
  self: Call['self'],
  name: string,
): { Name: string; Description: string; DockerEndpoint: string; Error: string } {
  try {
    findContext(self, name);
    throw new Error(`${name} is there`);
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return { Name: name, Description: '', DockerEndpoint: '', Error: messageOf(error) };
  }
}

const inspectContexts: Command = function* (call) {
  const names = call.args.length > 0 ? call.args : [call.api.context];
  yield* inspect(
    call,
    function* (name) {
      const { meta, tls } = placesOf(call.self, name);
      const Storage =
        name === 'default'
          ? { MetadataPath: '<IN MEMORY>', TLSPath: '<IN MEMORY>' }
          : { MetadataPath: meta, TLSPath: tls };
      return { ...find(call, name), TLSMaterial: {}, Storage };
    },
    { names, struct: 'context.contextWithTLSListing', raw: false },
  );
};

const settings = ['host', 'from', 'ca', 'cert', 'key', 'skip-tls-verify'];

/** Why the client refuses the host of a context; undefined if it is valid. Unlike `-H`, it needs its scheme. */
function hostProblem(host: string): string | undefined {
  const [, scheme, rest = ''] = /^(.*?):\/\/(.*)$/s.exec(host) ?? [];
  const invalid = scheme === 'ssh' ? sshUrlProblem(host) : urlProblem(host, rest.replace(/[/?#].*/s, ''));
  if (invalid) return `invalid docker endpoint options: ${invalid}`;
  if (rest === '') return `unable to apply docker endpoint options: unable to parse docker host \`${host}\``;
  return scheme === 'npipe' ? 'unable to apply docker endpoint options: protocol not available' : undefined;
}

/** The error of Go's url.Parse for the host and port of a URL. */
function urlProblem(url: string, authority: string): string | undefined {
  const address = authority.replace(/^.*@/s, '');
  const [port = ''] = /:[^:\]]*$/.exec(address) ?? [];
  if (!/^(:\d*)?$/.test(port)) return `parse ${JSON.stringify(url)}: invalid port ${JSON.stringify(port)} after host`;
  const [odd] = /[ \\^`{|}]/.exec(address) ?? [];
  return odd && `parse ${JSON.stringify(url)}: invalid character ${JSON.stringify(odd)} in host name`;
}

/** The endpoint that `--docker` describes; undefined without it. */
function endpointOf(call: Call): Context['Endpoints'] | undefined {
  if (!call.flags.has('docker')) return undefined;
  const given = Object.fromEntries(call.flags.all<[string, string]>('docker'));
  const fail = (why: string): never => {
    throw new Failure(`unable to create docker endpoint config: ${why}`);
  };
  const unknown = Object.keys(given).find((name) => !settings.includes(name));
  if (unknown !== undefined) fail(`unrecognized config key: ${unknown}`);
  if (given['from'] !== undefined) return find(call, given['from']).Endpoints;
  for (const name of ['ca', 'cert', 'key'])
    if (given[name] !== undefined) {
      if (!call.self.space.files.exists(given[name])) fail(`open ${given[name]}: no such file or directory`);
      throw new Failure(`docker: certificates of contexts are not emulated by Swarmbox: use host=ssh://USER@HOST`);
    }
  const problem = given['host'] && hostProblem(given['host']);
  if (problem) fail(problem);
  return { docker: { Host: given['host'] ?? '', SkipTLSVerify: given['skip-tls-verify'] === 'true' } };
}

const create: Command = function* (call) {
  const { self, flags, args } = call;
  const name = args[0] as string;
  checkNew(call, name);
  const from = flags.get<string>('from');
  if (from !== undefined && flags.has('docker')) throw new Failure('cannot use --docker flag when --from is set');
  const base = find(call, from ?? (flags.has('docker') ? 'default' : call.api.context));
  const description = flags.text('description') || base.Metadata.Description;
  const inherited = from === undefined && !flags.has('docker') ? (description ?? aboutDefault) : description;
  saveContext(self, {
    Name: name,
    Metadata: inherited ? { Description: inherited } : {},
    Endpoints: endpointOf(call) ?? base.Endpoints,
  });
  yield* self.print(`${name}\n`);
  yield* self.printError(`Successfully created context "${name}"\n`);
};

const update: Command = function* (call) {
  const { self, flags, args } = call;
  const name = args[0] as string;
  checkName(name);
  const before = findContext(self, name);
  const description = flags.text('description') || before.Metadata.Description;
  saveContext(self, {
    Name: name,
    Metadata: description ? { Description: description } : {},
    Endpoints: endpointOf(call) ?? before.Endpoints,
  });
  yield* self.print(`${name}\n`);
  yield* self.printError(`Successfully updated context "${name}"\n`);
};

const rm: Command = function* ({ self, api, args, flags }) {
  const errors: string[] = [];
  for (const name of args) {
    if (name === 'default') errors.push('context "default" cannot be removed');
    else if (!hasContext(self, name) && !flags.is('force')) errors.push(`context "${name}" does not exist`);
    else if (name === api.context && !flags.is('force'))
      errors.push(`context "${name}" is in use, set -f flag to force remove`);
    else {
      removeContext(self, name);
      const { currentContext, ...config } = readConfig(self);
      if (currentContext === name) writeConfig(self, config);
      yield* self.print(`${name}\n`);
    }
  }
  if (errors.length > 0) throw new Failure(errors.join('\n'));
};

const use: Command = function* ({ self, args }) {
  if (args.length !== 1) throw new Failure(`accepts 1 arg(s), received ${args.length}`);
  const name = args[0] as string;
  if (name !== 'default') {
    checkName(name);
    findContext(self, name);
  }
  const { currentContext = 'default', ...config } = readConfig(self);
  if (name !== currentContext) writeConfig(self, name === 'default' ? config : { ...config, currentContext: name });
  yield* self.print(`${name}\n`);
  yield* self.printError(`Current context is now "${name}"\n`);
  if (self.env.get('DOCKER_HOST') && name !== 'default') yield* self.printError(overridden(`"${name}"`));
};

const entry = (name: string, kind: 'file' | 'directory', mode: number, content = ''): ArchiveEntry => ({
  ...{ name, kind, mode, content, target: '' },
  ...{ uid: 0, gid: 0, mtime: 0 },
});

const exportContext: Command = function* (call) {
  const { self, args } = call;
  const [name = '', to = `${name}.dockercontext`] = args;
  const { files } = self.space;
  const path = self.resolve(to);
  if (to !== '-' && files.exists(path)) throw new Failure(`open ${to}: file exists`);
  const archive = packArchive([
    entry('meta.json', 'file', 0o644, JSON.stringify(find(call, name))),
    entry('tls', 'directory', 0o700),
  ]);
  if (to === '-') return yield* self.print(archive);
  accessFile('write', to, () => files.writeFile(path, archive, { mode: 0o600 }));
  return yield* self.printError(`Written file "${to}"\n`);
};

const importContext: Command = function* (call) {
  const { self, args } = call;
  const [name = '', from = ''] = args;
  checkNew(call, name);
  const text = yield* readInput(self, from);
  const meta = unpackArchive(text)?.find((each) => each.name === 'meta.json');
  if (!meta) throw new Failure('invalid context: no metadata found');
  saveContext(self, { ...parseContext(meta.content, meta.name), Name: name });
  yield* self.print(`${name}\n`);
  yield* self.printError(`Successfully imported context "${name}"\n`);
};

export const group: Group = {
  about: 'Manage contexts',
  specs: contextSpecs,
  commands: {
    create,
    export: exportContext,
    import: importContext,
    inspect: inspectContexts,
    ls,
    rm,
    show: ({ self, api }) => self.print(`${api.context}\n`),
    update,
    use,
  },
};
