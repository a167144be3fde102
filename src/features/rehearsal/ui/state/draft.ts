import type { Options } from '../../model/convert/index.ts';
import type { Language } from '../../../../i18n/text.ts';
import type { EngineChoice } from '../../../../lab/index.ts';
import type { ConvertAnswer, Converted, Project } from '../../model/project/convert-project.ts';
import type { GivenFiles } from '../../model/project/given-files.ts';
import { stackName } from '../../model/stack-name.ts';
import type { Task } from '../../model/worker.ts';
import { examples } from './examples.ts';

/** How a Compose project is to be converted. */
export interface Compose extends Required<Pick<Options, 'files' | 'profiles' | 'registry' | 'choices'>> {
  /** The name of the project's folder. */
  readonly directory: string;
  /** The stack file of the last conversion. Whatever differs in the draft's is the visitor's edit. */
  readonly base: string;
}

export const defaultCompose: Compose = {
  directory: 'app',
  files: [],
  profiles: [],
  registry: '',
  choices: {},
  base: '',
};

/** Everything that the visitor has entered on the rehearsal page. */
export interface Draft {
  /** The stack's name; empty until the visitor types one. */
  readonly name: string;
  readonly fileName: string;
  /** The stack file to deploy. */
  readonly stack: string;
  /** The stack file that's running; may be empty. */
  readonly before: string;
  readonly target: 'empty' | 'imported';
  /** The size of the empty swarm, if the visitor has chosen one. */
  readonly nodes: number | undefined;
  /** The description of the imported swarm. */
  readonly swarm: string;
  readonly variables: Readonly<Record<string, string>>;
  readonly prune: boolean;
  readonly engine: EngineChoice;
  /** Typed and pasted files, by their paths: those of the Compose project, or else those beside the stack file. */
  readonly texts: Readonly<Record<string, string>>;
  /** The folder that was opened. Its files are gone after a reload. */
  readonly folder?: { readonly name: string; readonly opened?: GivenFiles['opened'] } | undefined;
  /** Present if the files are a Compose project. The stack file is then its conversion. */
  readonly compose?: Compose | undefined;
  /** The last conversion, with what it was made from. */
  readonly conversion?: (ConvertAnswer & { readonly project: Project; readonly engine: EngineChoice }) | undefined;
}

export const emptyDraft: Draft = {
  name: '',
  fileName: 'stack.yml',
  stack: '',
  before: '',
  target: 'empty',
  nodes: undefined,
  swarm: '',
  variables: {},
  prune: false,
  engine: 29,
  texts: {},
};

/** A text as the editor holds it: without a BOM, and with LF line endings. */
export const normalized = (text: string): string => text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');

export const isBlank = (text: string): boolean => text.trim() === '';

/** The input that a draft needs before it can be rehearsed, if any. */
export function missingInput(draft: Draft): 'folder' | 'files' | 'stack' | 'swarm' | undefined {
  const { stack, target, swarm, texts, folder, compose } = draft;
  if (folder && !folder.opened) return 'folder';
  if (compose && !folder && Object.values(texts).every(isBlank)) return 'files';
  if (!compose && isBlank(stack)) return 'stack';
  return target === 'imported' && isBlank(swarm) ? 'swarm' : undefined;
}

/** A variable that the files use. `line` is its first line in the new file; undefined if only the running version has it. */
export interface UsedVariable {
  readonly name: string;
  readonly line: number | undefined;
}

/** `$NAME` or `${NAME…}`. `$$` is an escaped dollar sign. */
const reference = /\$\$|\$\{?([a-z_]\w*)/gi;
/** An entry of `environment` without a value, which Docker takes from the shell. */
const passedOn = /^\s*(?:-\s+["']?([a-z_]\w*)["']?|([a-z_]\w*):)\s*$/i;

/** Works line by line instead of parsing, because the file is often invalid while it's being edited. */
function variablesIn(text: string): UsedVariable[] {
  /** The indentation of the `environment` key that the line is under. */
  let environment = Infinity;
  return text.split('\n').flatMap((line, i) => {
    if (/^\s*(#|$)/.test(line)) return [];
    const indent = line.search(/[^\s-]/);
    const [, listed, mapped] = (indent > environment && passedOn.exec(line)) || [];
    if (indent <= environment) environment = /^\s*environment:/.test(line) ? indent : Infinity;
    const names = [listed, mapped, ...[...line.matchAll(reference)].map(([, name]) => name)];
    return names.flatMap((name) => (name === undefined ? [] : [{ name, line: i + 1 }]));
  });
}

export function usedVariables({ stack, before, compose, conversion, variables }: Draft): UsedVariable[] {
  if (compose) {
    const names = new Set([...(conversion?.survey.variables ?? []), ...Object.keys(variables)]);
    return [...names].sort().map((name) => ({ name, line: undefined }));
  }
  const found = new Map<string, number | undefined>();
  for (const { name, line } of variablesIn(stack)) if (!found.has(name)) found.set(name, line);
  for (const { name } of variablesIn(before)) if (!found.has(name)) found.set(name, undefined);
  return [...found].map(([name, line]) => ({ name, line }));
}

/** A guess at the stack's name. A file name such as docker-compose.yml says nothing about it. */
export const assumedName = (fileName: string): string =>
  stackName(fileName.replace(/^(docker-)?(compose|stack)\b.*|\.ya?ml$/i, ''));

/** What the converter gets for a draft; undefined for a stack file. */
export function projectOf(
  { compose, name, variables, texts, folder }: Draft,
  language?: Language,
): Project | undefined {
  if (!compose) return undefined;
  const { directory, files, profiles, choices } = compose;
  const [registry, stated] = [compose.registry.trim(), name.trim()];
  const given = { ...(registry && { registry }), ...(stated && { name: stated }), ...(language && { language }) };
  const options = { files, profiles, choices, variables, ...given };
  return { directory: directory.trim() || defaultCompose.directory, options, texts, opened: folder?.opened };
}

/** Whether a draft's project has changed since it was converted, or never was. */
export function needsConversion(draft: Draft): boolean {
  const [now, { project, engine } = {}] = [projectOf(draft), draft.conversion];
  if (!now) return false;
  const rest = ({ directory, options, texts }: Project): string =>
    JSON.stringify([directory, { ...options, language: undefined }, texts]);
  return !project || engine !== draft.engine || project.opened !== now.opened || rest(project) !== rest(now);
}

/** A draft's last conversion, if it succeeded and has no open decision. */
export function finishedConversion({ conversion }: Draft): Converted | undefined {
  const result = conversion?.result;
  return result?.ok && result.open.length === 0 ? result : undefined;
}

/** DEPLOY.md asks for the registry if it isn't known yet. Until then, any will do. */
const someRegistry = 'registry.example';

/** What the worker gets to rehearse a draft. */
export function taskOf(draft: Draft): Task {
  const { fileName, stack, before, target, nodes, swarm, variables, prune, engine, texts, folder } = draft;
  const isNameStated = !isBlank(draft.name);
  const name = isNameStated ? stackName(draft.name) : assumedName(fileName);
  const assumptions = nodes === undefined ? {} : { hosts: nodes, ...(nodes < 3 && { managers: 1 }) };
  const common = {
    files: [{ name: fileName, text: normalized(stack) }],
    ...(target === 'imported' ? { swarm } : { assumptions }),
    prune,
    engine,
  };
  const converted = finishedConversion(draft);
  if (converted) {
    const registry = converted.variables['STACK_REGISTRY'] === '' && { STACK_REGISTRY: someRegistry };
    const values = { ...converted.variables, ...registry };
    return { ...common, name: converted.name, isNameStated: true, variables: values, beside: converted.beside };
  }
  return {
    ...common,
    name,
    isNameStated,
    ...(isBlank(before) ? {} : { before: [{ name: `${name}.running.yml`, text: normalized(before) }] }),
    variables,
    beside: texts,
    ...(folder && { opened: folder.opened }),
  };
}

/** What differs between two tasks: the new file, some other input, or nothing. */
export function differenceOf(a: Task, b: Task): 'file' | 'settings' | undefined {
  if (a.files[0]?.text !== b.files[0]?.text) return 'file';
  // A swarm's description and a folder's list can be megabytes long, and this runs on every keystroke.
  const rest = (task: Task): string => JSON.stringify({ ...task, swarm: undefined, opened: undefined });
  return a.swarm === b.swarm && a.opened === b.opened && rest(a) === rest(b) ? undefined : 'settings';
}

/**
 * Whether a draft still has an example's running version, although the file or the swarm is now the visitor's own. The
 * report would then compare two unrelated stacks.
 */
export function hasLeftoverExample({ stack, before, target, swarm }: Draft): boolean {
  if (before === '' || !Object.values(examples).some((example) => example.before === before)) return false;
  if (target === 'imported' && !isBlank(swarm)) return true;
  const lines = new Set(stack.split('\n'));
  const original = before.trim().split('\n');
  // Any two stack files have lines such as `deploy:` in common.
  const share = stack.includes('registry.example/shop/') ? 0.5 : 0.8;
  return original.filter((line) => lines.has(line)).length < share * original.length;
}
