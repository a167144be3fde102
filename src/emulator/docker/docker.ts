import { Interrupted, type Process, type Program } from '../host/index.ts';
import { load, millisecond, type Co } from '../sim/index.ts';
import { Api, isOlder } from './api.ts';
import { hasConfig } from './config-file.ts';
import { Failure } from './failure.ts';
import { changed, declare, type Flag, type FlagTable } from './flags/declare.ts';
import type { Flags } from './flags/flags.ts';
import { strictMounts } from './flags/mounts.ts';
import { parseFlags, unsupported } from './flags/parse.ts';
import type { Types } from './flags/types.ts';
import { forwarded, groups, legacyNotice, refused, top, type GroupEntry } from './groups.ts';
import { shortcuts } from './shortcuts.ts';
import type { Group, Spec } from './command.ts';
import { rootFlags } from './usage.ts';
import { clientTraits, reworded } from './versions.ts';

const help = () => import('./help/index.ts');
const client = () => import('./top/client.ts');
const contexts = () => import('./context/store.ts');

/**
 * The time from exec to the first request, which is long because the client is a big program (measured with 28.2.2).
 */
const startUp = 25 * millisecond;

const hint = (path: string): string => `Run '${path} --help' for more information`;

const notEmulated = (path: string): Failure => new Failure(`docker: '${path}' is not emulated by Swarmbox`);

/** A group, loaded if necessary. */
export function* openGroup(entry: GroupEntry): Co<Group> {
  return typeof entry === 'function' ? (yield* load(entry)).group : entry;
}

/**
 * The flags of a command, loaded with the module that handles them where that has them.
 *
 * @param changes how they differ in the installed client
 */
export function* flagsOf({ flags }: Spec, changes: FlagTable | undefined): Co<Flag[]> {
  return declare(changed(typeof flags === 'function' ? (yield* load(flags)).flags : flags, changes));
}

/** The command for a name or an alias. */
export function findCommand(group: Group, name: string): string | undefined {
  if (Object.hasOwn(group.specs, name)) return name;
  return Object.keys(group.specs).find((each) => group.specs[each]?.aliases?.includes(name));
}

/** The `docker` command. It only uses the Engine API, at -H, DOCKER_HOST or the local socket. */
export const docker: Program = function* (self) {
  try {
    yield* self.charge(startUp);
    return yield* dispatch(self, self.argv.slice(1));
  } catch (error) {
    if (error instanceof Interrupted) return error.signal === 'SIGINT' ? 130 : 143;
    if (!(error instanceof Failure)) throw error;
    if (error.message !== '') yield* self.printError(`${reworded(self, error.message)}\n`);
    return error.exit;
  }
};

/** `docker-compose`: Compose as a separate program. */
export const dockerCompose: Program = function* (self) {
  self.argv = ['docker', 'compose', ...self.argv.slice(1)];
  return yield* docker(self);
};

function* dispatch(self: Process, words: readonly string[]): Co<number> {
  const traits = clientTraits(self);
  const isRefused = (name: string): boolean => refused.includes(name) && !traits.removedCommands.includes(name);
  const globals = declare(changed(rootFlags, traits.flags['']));
  const { flags, args } = parse(words, globals, true, 'docker', 'docker [OPTIONS] COMMAND [ARG...]', { host: String });
  if (flags.is('version')) {
    const { Version, GitCommit } = (yield* load(client)).clientFacts(self).facts;
    return yield* print(self, `Docker version ${Version}, build ${GitCommit}\n`);
  }
  const api = yield* apiFor(self, flags, args[0] === 'context');
  yield* self.printError(legacyNotice(args, self.env.get('DOCKER_BUILDKIT')));
  const [name, ...rest] = forwarded(args, self.env.get('DOCKER_BUILDKIT'));
  if (name === undefined || flags.is('help') || flags.is('h')) {
    const { rootHelp } = yield* load(help);
    const text = rootHelp(globals, traits.removedCommands, self.terminal?.size.cols ?? 80);
    return name === undefined && !flags.has('help', 'h') ? yield* complain(self, text) : yield* print(self, text);
  }
  if (name === 'help') {
    const [topic] = rest;
    const known =
      topic === undefined ||
      Object.hasOwn(groups, topic) ||
      shortcuts.has(topic) ||
      isRefused(topic) ||
      Object.hasOwn((yield* openGroup(top)).specs, topic);
    if (!known) throw new Failure(`unknown help topic: ${rest.join(' ')}`);
    return yield* dispatch(self, [...rest, '--help']);
  }
  if (isRefused(name)) throw notEmulated(`docker ${name}`);

  const shortcut = shortcuts.get(name);
  if (shortcut) {
    const group = yield* openGroup(groups[shortcut[0]] as GroupEntry);
    return yield* runCommand(self, api, group, shortcut, `docker ${name}`, rest);
  }
  if (Object.hasOwn(groups, name)) return yield* inGroup(self, api, name, rest);
  const group = yield* openGroup(top);
  if (!Object.hasOwn(group.specs, name) && rest.includes('--help')) return yield* dispatch(self, ['--help']);
  if (!Object.hasOwn(group.specs, name))
    throw new Failure(`docker: unknown command: docker ${name}\n\nRun 'docker --help' for more information`);
  return yield* runCommand(self, api, group, ['top', name], `docker ${name}`, rest);
}

function* inGroup(self: Process, api: Api, name: string, words: readonly string[]): Co<number> {
  const group = yield* openGroup(groups[name] as GroupEntry);
  const path = `docker ${name}`;
  const { flags, args } = parse(words, [], true, path, path);
  const [word, ...rest] = args;
  if (word === undefined || flags.has('help', 'h')) {
    const { groupHelp } = yield* load(help);
    const text = reworded(self, groupHelp(path, group));
    return flags.has('help', 'h') ? yield* print(self, text) : yield* complain(self, text);
  }
  if (group.refused?.includes(word)) throw notEmulated(`${path} ${word}`);
  const command = findCommand(group, word);
  // `--help` for an unknown command shows the help of its group.
  if (command === undefined && (rest.includes('--help') || group.helps)) {
    const status = yield* inGroup(self, api, name, ['--help']);
    if (rest.includes('--help')) return status;
    throw new Failure(`unknown docker command: "${name} ${word}"`);
  }
  if (command === undefined)
    throw new Failure(`docker: unknown command: ${path} ${word}\n\nUsage:  ${path}${group.use ?? ''}\n\n${hint(path)}`);
  return yield* runCommand(self, api, group, [name, command], `${path} ${command}`, rest);
}

function* runCommand(
  self: Process,
  api: Api,
  group: Group,
  [groupName, name]: readonly [group: string, command: string],
  path: string,
  words: readonly string[],
): Co<number> {
  const spec = group.specs[name] as Spec;
  const usage = `${path} ${spec.use}`.trimEnd();
  const traits = clientTraits(self);
  const declared = yield* flagsOf(spec, traits.flags[`${groupName} ${name}`]);
  const types = traits.hasStrictMounts ? { ...spec.types, ...strictMounts } : spec.types;
  const { flags, args } = group.isTerse
    ? parseFlags(words, declared, spec.stop, types)
    : parse(words, declared, spec.stop ?? false, path, usage, types);
  // The engine is only asked for its version where that matters.
  const asksVersion = declared.some((flag) => flag.needsApi && flags.has(flag.name, 'help', 'h'));
  const version = asksVersion ? yield* api.version() : '';
  yield* self.print(flags.notices.map((text) => `${text}\n`).join(''));
  if (flags.has('help', 'h')) {
    if (flags.has('h')) yield* self.print('Flag shorthand -h has been deprecated, use --help\n');
    const { commandHelp } = yield* load(help);
    const shown = declared.filter(({ needsApi }) => !needsApi || !isOlder(version, needsApi));
    return yield* print(self, reworded(self, commandHelp(path, name, spec, shown, self.terminal?.size.cols ?? 80)));
  }
  checkCount(args.length, spec, path, usage, group.complaint);
  const missing = unsupported(flags, declared, version);
  if (missing.length > 0) throw new Failure(missing.join('\n'));
  const command = group.commands[name];
  if (!command) throw notEmulated(path);
  if (flags.warnings.size > 0) yield* self.printError([...flags.warnings].join(''));
  return (yield* command({ self, api, path, args, flags, docker })) ?? 0;
}

/** Reads flags and arguments. For an invalid flag, prints the usage line; the exit status is 125. */
function parse(
  words: readonly string[],
  declared: readonly Flag[],
  stop: boolean,
  path: string,
  usage: string,
  types?: Types,
): ReturnType<typeof parseFlags> {
  try {
    return parseFlags(words, declared, stop, types);
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    throw new Failure(`${error.message}\n\nUsage:  ${usage}\n\n${hint(path)}`, 125);
  }
}

/** Checks the number of arguments. Models docker/cli cli/required.go, including its typing errors. */
function checkCount(count: number, spec: Spec, path: string, usage: string, complaint = ''): void {
  const [least, most = Infinity] = spec.args;
  if (count >= least && count <= most) return;
  const plural = (n: number): string => `${n} argument${n === 1 ? '' : 's'}`;
  const [why, lead] =
    most === 0
      ? ['accepts no arguments', 'Run']
      : least === most
        ? [`requires ${plural(least)}`, 'Run']
        : most === Infinity
          ? [`requires at least ${plural(least)}`, 'See']
          : least === 0
            ? [`requires at most ${plural(most)}`, 'SRun']
            : [`requires at least ${least} and at most ${plural(most)}`, 'Run'];
  throw new Failure(
    `${complaint}docker: '${path}' ${why}\n\nUsage:  ${usage}\n\n${lead} '${path} --help' for more information`,
  );
}

/**
 * The engine that the command line, the environment or the chosen context names, in this order.
 *
 * @param isAboutContexts `docker context` also works where the chosen one is gone
 */
function* apiFor(self: Process, flags: Flags, isAboutContexts: boolean): Co<Api> {
  const [host, named] = [flags.get<string>('host'), flags.get<string>('context')];
  if (host && named) throw new Failure('conflicting options: cannot specify both --host and --context');
  const given = host ?? self.env.get('DOCKER_HOST');
  const canBeOther = named || (!given && (self.env.get('DOCKER_CONTEXT') || hasConfig(self)));
  if (!canBeOther) return new Api(self, endpoint(given));
  const { chosenContext, endpointNamed } = yield* load(contexts);
  const name = named ?? chosenContext(self);
  if (name === 'default' || isAboutContexts) return new Api(self, endpoint(undefined), name);
  return new Api(self, endpoint(endpointNamed(self, name)), name);
}

function endpoint(host: string | undefined): string {
  if (!host) return 'unix:///var/run/docker.sock';
  if (!host.includes('://')) return `tcp://${host}${host.includes(':') ? '' : ':2375'}`;
  return host;
}

function* print(self: Process, text: string): Co<number> {
  yield* self.print(text);
  return 0;
}

function* complain(self: Process, text: string): Co<number> {
  yield* self.printError(text);
  return 0;
}
