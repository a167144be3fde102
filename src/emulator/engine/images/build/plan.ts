import type { ImageConfig } from '../../../host/index.ts';
import { commandOf, configured, resolved, variablesOf, withVariable } from './config.ts';
import { instruction, rawWords, type Dockerfile, type Heredoc, type Instruction, type Stage } from './dockerfile.ts';
import { mountsOf } from './mounts.ts';
import { about, type Lines } from './problem.ts';
import type { Command } from './run.ts';
import { expandWord, type Expansion } from './words.ts';

/** What COPY and ADD copy, and to which path. */
export interface Copying {
  readonly sources: readonly string[];
  /** The texts of here-documents, by the name of their target file. */
  readonly texts: Readonly<Record<string, string>>;
  /** The stage or image that the files come from; undefined for the build context. */
  readonly from: string | undefined;
  /** The absolute path of the target. With a slash at its end, the target is a directory. */
  readonly target: string;
  /** The target as written in the file. */
  readonly written: string;
  readonly chown: string;
  readonly chmod: string;
  readonly unpack: boolean;
}

/** How a step changes files; undefined for a step that only changes the configuration. */
export type Work =
  | { readonly kind: 'run'; readonly command: Command }
  | { readonly kind: 'copy'; readonly copying: Copying }
  | { readonly kind: 'directory'; readonly path: string; readonly user: string };

/** One instruction with its variables replaced. */
export interface BuildStep {
  readonly original: string;
  /** The title of the step in the build's progress, such as `RUN apk add curl`. */
  readonly title: string;
  readonly createdBy: string;
  readonly lines: Lines;
  readonly work: Work | undefined;
  readonly onBuild: boolean;
}

export interface StagePlan {
  readonly steps: readonly BuildStep[];
  readonly config: ImageConfig;
  readonly args: ReadonlyMap<string, string | undefined>;
  /** Variables that are not set, each with the line that uses it. */
  readonly missing: readonly { readonly name: string; readonly line: number }[];
}

/** The settings that all stages of a build share. */
interface BuildSettings {
  readonly escape: string;
  readonly globals: ReadonlyMap<string, string>;
  readonly buildArgs: Readonly<Record<string, string>>;
}

const platform = { OS: 'linux', ARCH: 'amd64', VARIANT: '', PLATFORM: 'linux/amd64' };

/** The variables that FROM lines can use: those that describe the platform, and the ARGs before the first FROM. */
export function globalsOf(
  { globals, escape }: Dockerfile,
  buildArgs: Readonly<Record<string, string>>,
): Map<string, string> {
  const values = new Map<string, string>();
  for (const [name, value] of Object.entries(platform))
    for (const side of ['BUILD', 'TARGET']) values.set(side + name, buildArgs[side + name] ?? value);
  const how: Expansion = { escape, value: (name) => values.get(name) };
  for (const each of globals)
    about(each.lines, () => {
      for (const { name, value } of argsOf(each)) {
        const given = buildArgs[name] ?? (value === undefined ? undefined : expandWord(value, how));
        if (given !== undefined) values.set(name, given);
      }
    });
  return values;
}

function argsOf({ text }: Instruction): { name: string; value: string | undefined }[] {
  return rawWords(text).map((word) => {
    const at = word.indexOf('=');
    if (at === 0) throw new Error('ARG names can not be blank');
    return at < 0 ? { name: word, value: undefined } : { name: word.slice(0, at), value: word.slice(at + 1) };
  });
}

/**
 * Plans the instructions of a stage: what each does, and the resulting configuration (models buildkit
 * frontend/dockerfile/dockerfile2llb).
 * @param base configuration and ARGs of the base image or base stage
 */
export function planStage(
  stage: Stage,
  base: Pick<StagePlan, 'config' | 'args'>,
  { escape, globals, buildArgs }: BuildSettings,
): StagePlan {
  const { OnBuild = [], ...inherited } = base.config;
  let config: ImageConfig = inherited;
  if (variablesOf(config)('PATH') === undefined)
    config = { ...config, Env: withVariable(config.Env ?? [], 'PATH', defaultPath) };
  const args = new Map(base.args);
  const env = new Map((config.Env ?? []).map((pair) => splitPair(pair)));
  for (const [name, value] of args) if (value !== undefined && !env.has(name)) env.set(name, value);
  const missing: { name: string; line: number }[] = [];
  const seen = new Set<string>();
  const triggers = OnBuild.map((text) => ({ each: instruction(text, [], stage.from.lines), onBuild: true }));
  const own = stage.steps.map((each) => ({ each, onBuild: false }));

  const steps = [...triggers, ...own].map(({ each, onBuild }) =>
    about(each.lines, (): BuildStep => {
      const unset = new Set<string>();
      const how: Expansion = { escape, value: (name) => env.get(name), missing: unset };
      const common = { original: each.original, title: titleOf(each, how), lines: each.lines, onBuild };
      const after = configured(config, each, how, seen);
      seen.add(each.name);
      let work: Work | undefined;
      let createdBy = after?.createdBy ?? each.original;
      if (after) {
        ({ config } = after);
        for (const pair of each.name === 'ENV' ? (config.Env ?? []) : []) env.set(...splitPair(pair));
        const { WorkingDir = '/', User = '' } = config;
        if (each.name === 'WORKDIR' && WorkingDir !== '/') work = { kind: 'directory', path: WorkingDir, user: User };
      } else if (each.name === 'ONBUILD') {
        checkTrigger(each);
        config = { ...config, OnBuild: [...(config.OnBuild ?? []), each.text] };
        createdBy = '';
      } else if (each.name === 'ARG') {
        const shown = argsOf(each).map(({ name, value }) => {
          const set = buildArgs[name] ?? (value === undefined ? globals.get(name) : expandWord(value, how));
          args.set(name, set);
          if (set !== undefined) env.set(name, set);
          return set === undefined ? name : `${name}=${set}`;
        });
        createdBy = `ARG ${shown.join(' ')}`;
      } else if (each.name === 'RUN') {
        const command = runOf(each, config, env, how);
        const build = [...args].map(([name, value]) => `${name}=${env.get(name) ?? value ?? ''}`);
        const lead = build.length > 0 ? `|${build.length} ${build.join(' ')} ` : '';
        createdBy = `RUN ${lead}${command.argv.join(' ')} # buildkit`;
        work = { kind: 'run', command };
      } else {
        const copying = copyOf(each, config, how);
        const flags = ['chown', 'chmod'].flatMap((name) => (each.flags[name] ? [`--${name}=${each.flags[name]}`] : []));
        const texts = Object.keys(copying.texts).map((name) => `<<${name}`);
        const words = [...flags, ...copying.sources, ...texts, copying.written];
        createdBy = `${each.name} ${words.join(' ')} # buildkit`;
        work = { kind: 'copy', copying };
      }
      for (const name of unset) if (!args.has(name)) missing.push({ name, line: each.lines[0] });
      return { ...common, createdBy, work };
    }),
  );
  return { steps, config, args, missing };
}

const defaultPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

const splitPair = (pair: string): [string, string] => {
  const at = pair.indexOf('=');
  return at < 0 ? [pair, ''] : [pair.slice(0, at), pair.slice(at + 1)];
};

/** The title of an instruction in the build's progress: its name in capital letters, with known variables replaced. */
function titleOf({ name, word, original, heredocs }: Instruction, how: Expansion): string {
  const quiet = { escape: how.escape ?? '\\', value: how.value };
  const [first] = heredocs;
  const lines = first?.content.trim().split('\n') ?? [];
  const note = first && name === 'RUN' ? ` (${lines[0] ?? ''}${lines.length > 1 ? '...' : ''})` : '';
  const text = original.slice(word.length) + note;
  try {
    return name + expandWord(text, name === 'RUN' ? { ...quiet, rawQuotes: true, keepUnset: true } : quiet);
  } catch {
    return name + text;
  }
}

function checkTrigger({ text }: Instruction): void {
  const name = /^\w+/.exec(text)?.[0].toUpperCase() ?? '';
  if (name === 'ONBUILD') throw new Error("Chaining ONBUILD via `ONBUILD ONBUILD` isn't allowed");
  if (name === 'MAINTAINER' || name === 'FROM') throw new Error(`${name} isn't allowed as an ONBUILD trigger`);
}

function runOf(each: Instruction, config: ImageConfig, env: ReadonlyMap<string, string>, how: Expansion): Command {
  const [text] = each.heredocs;
  // A here-document that begins with #! is started as a program. Any other is the shell's command if the instruction
  // contains nothing else. Otherwise the shell reads all here-documents after the instruction's text.
  const script = text && isAlone(each, text) && text.content.startsWith('#!');
  const path = `/dev/pipes/${text?.name ?? ''}`;
  const body = (heredoc: Heredoc): string => `\n${heredoc.content}${heredoc.name}`;
  const argv = script
    ? commandOf({ ...each, text: path }, config)
    : text && isAlone(each, text)
      ? commandOf({ ...each, text: text.content }, config)
      : commandOf({ ...each, text: each.text + each.heredocs.map(body).join('') }, config);
  return {
    argv,
    env: [...env].map(([name, value]) => `${name}=${value}`),
    cwd: config.WorkingDir ?? '/',
    user: config.User ?? '',
    network: each.flags['network'] ?? 'default',
    hosts: [],
    scripts: script ? { [path]: text.content } : {},
    mounts: mountsOf(each, how, config.WorkingDir),
  };
}

const isAlone = ({ text }: Instruction, heredoc: Heredoc): boolean =>
  text.replace(/^<<-?\s*["']?/, '').replace(/["']$/, '') === heredoc.name;

function copyOf(each: Instruction, config: ImageConfig, how: Expansion): Copying {
  const { flags, heredocs, json, text, name } = each;
  const words = (json ?? text.split(/\s+/)).map((word) => (/^<<-?/.test(word) ? word : expandWord(word, how)));
  const target = words.at(-1) ?? '';
  const sources = words.slice(0, -1).filter((word) => !/^<<-?/.test(word));
  const url = sources.find((source) => /^(?:https?:\/\/|git@)/.test(source));
  if (url !== undefined && name === 'COPY') throw new Error("source can't be a URL for COPY");
  const chmod = expandWord(flags['chmod'] ?? '', how);
  if (!/^[0-7]{0,4}$/.test(chmod))
    throw new Error(`invalid chmod parameter: '${chmod}'. it should be octal string and between 0 and 07777`);
  const fill = { ...how, plainQuotes: true };
  return {
    sources,
    texts: Object.fromEntries(
      heredocs.map(({ name: file, content, expand }) => [file, expand ? expandWord(content, fill) : content]),
    ),
    from: flags['from'],
    target: resolved(config.WorkingDir, target) + (/(?:^|\/)\.?$/.test(target) ? '/' : ''),
    written: target,
    chown: expandWord(flags['chown'] ?? '', how),
    chmod,
    unpack: name === 'ADD',
  };
}
