import { say, type Text, type Values } from '../../../../i18n/text.ts';
import type { Path, ResolvedProject, Service } from '../../../../lab/rules/compose-project.ts';
import { isWithin } from '../../../../lab/rules/workloads.ts';
import type { Declared } from '../../../../sharing/private/harmless.ts';
import { declaredIn } from './declared.ts';
import { relative, textIn, unknownHome, unknownRoot } from './folder.ts';
import { indexSources, keyOf, type Written } from './sources.ts';
import type { Change, Folder, Options, OutputFile, Subject } from './types.ts';
import { escaped } from './templates.ts';
import { StackVariables, underCompose, type Setting } from './variables.ts';
import { changeWords, needAttention, type ChangeKind } from './words/changes.ts';
import { choiceWords } from './words/choices.ts';

export type Fields = Record<string, unknown>;

/** A service of the stack, while the rules write it. */
export interface Draft {
  /** Its name in the project. */
  readonly name: string;
  readonly spec: Service;
  readonly path: Path;
  readonly out: Fields;
  readonly deploy: Fields;
  readonly constraints: Set<string>;
  /** It can write to a volume or a folder of the app's. */
  hasData: boolean;
  isJob: boolean;
}

/** Something that holds data on the old server. */
export type Store =
  /** `own`: a driver or its options say where the data is. `unknown`: it's external, so only the old server knows. */
  | { readonly kind: 'volume'; readonly name: string; readonly storage: 'plain' | 'own' | 'unknown' }
  | { readonly kind: 'path'; readonly path: string }
  /** It has no name there, so its data has to be copied out of the container. */
  | ({ readonly kind: 'unnamed' } & Readonly<Record<'key' | 'name' | 'service' | 'target', string>>);

/** Something about a service's container today, which DEPLOY.md records in versions.sh. */
export interface Version {
  readonly service: string;
  /** The key that gets it. An image's variable is its digest with the `@`, and follows its tag. */
  readonly key: 'image' | 'hostname';
  /** That key's text, with the variable. */
  readonly text: string;
  /** The variable's value until it's recorded. */
  readonly fallback: string;
  /** A command that fails once the owner has asked for something else. */
  readonly holdsIf?: string;
}

/** What DEPLOY.md has to do besides deploying. */
interface Work {
  readonly builds: Map<string, string[]>;
  /** Commands that keep the result's folder out of a build's context. */
  readonly ignores: Set<string>;
  /** The env files and secrets' files that a build could copy. */
  readonly privateInBuilds: Set<string>;
  /** By the names of their variables. */
  readonly versions: Map<string, Version>;
  readonly stores: Map<string, Store>;
  readonly networks: string[];
  /** Commands by the name of the secret or config that they create. */
  readonly secrets: Map<string, string>;
  /** The file of each config, by the variable that has its hash. */
  readonly hashes: Map<string, string>;
  /** The services that stay with Compose. */
  readonly outside: Set<string>;
}

interface Question {
  readonly id: string;
  /** The ID under which it's asked once for all who have it. Their choices must be the same. */
  readonly group?: string;
  readonly values?: Values;
  readonly choices: readonly (keyof typeof choiceWords | number)[];
  /** Without one, only the owner can decide. */
  readonly safe?: string | undefined;
}

/** A name that Swarm accepts for a service, a network or a stack. */
export const swarmName = (text: string): string => text.replace(/[^\w-]+/g, '-').replace(/^[-_]+|[-_]+$/g, '') || 'app';

export const isSingle = ({ scale, deploy }: Service): boolean =>
  (scale ?? deploy?.replicas ?? 1) === 1 && deploy?.mode !== 'global';

/** The constraint for what has to stay on the old server. */
export const pinOf = (stack: string): string => `node.labels.${stack}.data == true`;

/** One conversion in progress. */
export class Plan {
  readonly folder: Folder;
  readonly options: Options;
  readonly read: ResolvedProject;
  readonly filesRead: readonly string[];
  readonly name: string;
  readonly sources: ReadonlyMap<string, Written>;
  readonly declared: Declared;
  readonly variables: StackVariables;
  readonly drafts = new Map<string, Draft>();
  readonly sections = { networks: {} as Fields, volumes: {} as Fields, configs: {} as Fields, secrets: {} as Fields };
  readonly files: OutputFile[] = [];
  readonly changes: Change[] = [];
  readonly work: Work = {
    builds: new Map(),
    ignores: new Set(),
    privateInBuilds: new Set(),
    versions: new Map(),
    stores: new Map(),
    networks: [],
    secrets: new Map(),
    hashes: new Map(),
    outside: new Set(),
  };
  /** Entries that name all the settings of a service to which they apply. */
  readonly #gathered = new Map<string, { kind: ChangeKind; path: Path; names: Set<string> }>();

  constructor(folder: Folder, options: Options, read: ResolvedProject, filesRead: readonly string[]) {
    const composeFiles = filesRead.filter((file) => read.composeFiles.includes(file) || /\.ya?ml$/.test(file));
    this.folder = folder;
    this.options = options;
    this.read = read;
    this.filesRead = filesRead;
    this.name = options.name ?? swarmName(read.project.name.slice(0, 30));
    this.sources = indexSources(folder, composeFiles);
    this.declared = declaredIn(read.project);
    this.variables = new StackVariables(
      read,
      this.declared,
      composeFiles.map((file) => textIn(folder.read(file)) ?? ''),
    );
  }

  get pin(): string {
    return pinOf(this.name);
  }

  /** A service's name in the stack. With the stack's name, it may have 63 characters. */
  serviceName(name: string): string {
    const room = 62 - this.name.length;
    const clean = swarmName(name);
    const names = Object.keys(this.read.project.services);
    const isFree = clean === name || !names.some((other) => other !== name && swarmName(other) === clean);
    return isFree && clean.length <= room ? clean : `${swarmName(clean.slice(0, room - 4))}-${names.indexOf(name)}`;
  }

  note(kind: ChangeKind, path: Path, values: Values = {}): void {
    this.changes.push(this.#change(kind, path, values));
  }

  /**
   * Lists a decision, and returns the choice to go on with.
   *
   * @param explains what a container loses by a choice. It's never asked about a default, which mustn't lose anything
   */
  decide(kind: ChangeKind, path: Path, question: Question, explains?: (choice: string) => Subject[]): string {
    const { id: ownId, group = ownId, values = {}, safe } = question;
    const made = new Map(Object.entries(this.options.choices ?? {}));
    const id = made.has(ownId) ? ownId : group;
    const choices = question.choices.map((each) =>
      typeof each === 'number'
        ? { id: String(each), text: say(choiceWords.port, { port: each }) }
        : { id: each, text: choiceWords[each] },
    );
    const chosen = made.get(id) ?? safe;
    const choice = choices.find((each) => each.id === chosen)?.id ?? choices[0]!.id;
    const change = this.#change(kind, path, values);
    this.changes.push({
      ...change,
      decision: { id, groupId: group, ownId, choices, chosen },
      needsAttention: change.needsAttention || choice !== safe,
      explains: choice === safe ? [] : (explains?.(choice) ?? []),
    });
    return choice;
  }

  gather(kind: ChangeKind, path: Path, name: string): void {
    const key = `${kind} ${path.slice(0, 2).join('.')}`;
    const entry = this.#gathered.get(key) ?? { kind, path, names: new Set() };
    entry.names.add(name);
    this.#gathered.set(key, entry);
  }

  noteGathered(): void {
    for (const { kind, path, names } of this.#gathered.values())
      this.note(kind, path, { names: [...names].join(', ') });
  }

  /** A text for the stack file with the value at a path of the project, and with its variables. */
  text(path: Path, value: string, more: Partial<Setting> = {}): string {
    const name = String(path.findLast((step) => typeof step === 'string'));
    const origin = this.read.originOf(path);
    const { text, change } = this.variables.spell({ service: String(path[1]), name, value, origin, ...more });
    if (change) this.gather(change, path, name);
    return text;
  }

  /** A number, or its variables where a stack turns a text into a number. */
  number(path: Path, value: number, occurrence = 0): string | number {
    const text = this.text(path, String(value), { occurrence });
    return text === String(value) ? value : text;
  }

  /** A size or a duration as it was written, such as `512M`, if a stack reads it the same way. */
  quantity(path: Path, value: string): string {
    const origin = this.read.originOf(path);
    const resolved = origin?.text === undefined ? undefined : underCompose(origin.text, origin);
    return /^(\d+(\.\d+)?([hs]|ms|[kmg]b?|[KMG]B?))+$/.test(resolved ?? '')
      ? this.text(path, resolved!)
      : this.text(path, value);
  }

  /** A path on the old server, split into the variable that it begins with, if any, and the rest. */
  hostPath(path: string): readonly [variable: string, rest: string] {
    const { directory } = this.folder;
    if (isWithin(path, unknownHome)) return ['${HOME}', path.slice(unknownHome.length)];
    if (!isWithin(path, directory) && !isWithin(path, unknownRoot)) return ['', path];
    return ['${STACK_PROJECT}', path === directory ? '' : `/${relative(directory, path)}`];
  }

  /** The same for the stack file. */
  hostText(at: Path, path: string): string {
    const [variable, rest] = this.hostPath(path);
    if (!variable) return this.text(at, path);
    if (/^\$(?!\$|\{?(PWD|HOME)\b)/.test(this.read.originOf(at)?.text ?? ''))
      this.gather('resolved-path', at, this.shown(path));
    return variable + escaped(rest);
  }

  /** The same for people. */
  shown = (path: string): string =>
    this.hostPath(path).join('').replace('${STACK_PROJECT}', '.').replace('${HOME}', '~');

  #change(kind: ChangeKind, path: Path, values: Values): Change {
    const service = path[0] === 'services' && path[1] !== undefined ? String(path[1]) : undefined;
    const { what, why, lesson } = changeWords[kind];
    const filled = (text: Text): Text => say(text, { service: service ?? '', stack: this.name, ...values });
    return {
      kind,
      service,
      place: this.#placeOf(path),
      what: filled(what),
      why: filled(why),
      lesson,
      decision: undefined,
      needsAttention: needAttention.has(kind),
      explains: [],
    };
  }

  #placeOf(path: Path): Change['place'] {
    const origin = path.map((_, i) => this.read.originOf(path.slice(0, path.length - i))).find(Boolean);
    const file = relative(this.folder.directory, origin?.file ?? this.read.composeFiles[0] ?? '');
    return { file, line: origin && this.sources.get(keyOf(origin))?.line, key: path.join('.') };
  }
}

/** The name of a variable for something about a service, such as `STACK_DIGEST_DB`. */
export function versionVariable({ work }: Plan, what: string, service: string): string {
  let name = `STACK_${what}_${service.replace(/\W/g, '_').toUpperCase()}`;
  while (work.versions.has(name)) name += '_';
  return name;
}

/** Adds an entry to a list in a map. */
export function append(fields: Fields, key: string, ...entries: readonly unknown[]): void {
  fields[key] = [...((fields[key] as unknown[] | undefined) ?? []), ...entries];
}

/** The map at a key, which is created if it's missing. */
export const mapAt = (fields: Fields, ...keys: readonly string[]): Fields =>
  keys.reduce((parent, key) => (parent[key] ??= {}) as Fields, fields);
