import { say, type Text, type Values } from '../../../../i18n/text.ts';
import type { Path, ResolvedProject, Service } from '../../../../lab/rules/compose-project.ts';
import { isWithin } from '../../../../lab/rules/workloads.ts';
import { relative, textIn, unknownHome, unknownRoot } from './folder.ts';
import { indexSources, keyOf, type Written } from './sources.ts';
import type { Change, Decision, Folder, Options, OutputFile, Subject } from './types.ts';
import { escaped, StackVariables, type Setting } from './variables.ts';
import { changeWords, type ChangeKind } from './words/changes.ts';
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
  needsOneWriter: boolean;
  isJob: boolean;
}

/** Something that holds data on the old server. */
export type Store =
  /** `own`: a driver or its options say where the data is. `unknown`: it's external, so only the old server knows. */
  | { readonly kind: 'volume'; readonly name: string; readonly storage: 'plain' | 'own' | 'unknown' }
  | { readonly kind: 'path'; readonly path: string }
  /** It has no name there, so its data has to be copied out of the container. */
  | ({ readonly kind: 'unnamed' } & Readonly<Record<'key' | 'name' | 'service' | 'target', string>>);

/** What DEPLOY.md has to do besides deploying. */
interface Work {
  readonly builds: Map<string, string[]>;
  /** Commands that keep the result's folder out of a build's context. */
  readonly ignores: Set<string>;
  /** The services whose tag names no version, by the variable for the image that they run today. `image` uses it. */
  readonly versions: Map<string, { readonly service: string; readonly image: string }>;
  readonly stores: Map<string, Store>;
  readonly networks: string[];
  /** Commands by the name of the secret or config that they create. */
  readonly secrets: Map<string, string>;
  /** The file of each config, by the variable that has its hash. */
  readonly hashes: Map<string, string>;
  /** The services that stay with Compose. */
  readonly outside: Set<string>;
}

interface Details {
  readonly values?: Values;
  readonly explains?: readonly Subject[];
}

interface Question extends Details {
  readonly id: string;
  readonly choices: readonly (keyof typeof choiceWords | number)[];
  /** Without one, only the owner can decide. */
  readonly safe?: string | undefined;
}

/** A name that Swarm accepts for a service, a network or a stack. */
export const swarmName = (text: string): string => text.replace(/[^\w-]+/g, '-').replace(/^[-_]+|[-_]+$/g, '') || 'app';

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
  readonly variables: StackVariables;
  readonly drafts = new Map<string, Draft>();
  readonly sections = { networks: {} as Fields, volumes: {} as Fields, configs: {} as Fields, secrets: {} as Fields };
  readonly files: OutputFile[] = [];
  readonly changes: Change[] = [];
  readonly work: Work = {
    builds: new Map(),
    ignores: new Set(),
    versions: new Map(),
    stores: new Map(),
    networks: [],
    secrets: new Map(),
    hashes: new Map(),
    outside: new Set(),
  };
  /** Entries that name all the settings of a service to which they apply. */
  readonly #gathered = new Map<string, { kind: ChangeKind; path: Path; names: Set<string>; explains: Subject[] }>();

  constructor(folder: Folder, options: Options, read: ResolvedProject, filesRead: readonly string[]) {
    const composeFiles = filesRead.filter((file) => read.composeFiles.includes(file) || /\.ya?ml$/.test(file));
    this.folder = folder;
    this.options = options;
    this.read = read;
    this.filesRead = filesRead;
    this.name = options.name ?? swarmName(read.project.name.slice(0, 30));
    this.sources = indexSources(folder, composeFiles);
    this.variables = new StackVariables(
      read,
      composeFiles.map((file) => textIn(folder.read(file)) ?? ''),
    );
  }

  get pin(): string {
    return pinOf(this.name);
  }

  get hasPasswords(): boolean {
    return this.variables.values.size > 0 || this.files.some(({ isPrivate }) => isPrivate);
  }

  /** A service's name in the stack. With the stack's name, it may have 63 characters. */
  serviceName(name: string): string {
    const room = 62 - this.name.length;
    const clean = swarmName(name);
    const names = Object.keys(this.read.project.services);
    const isFree = clean === name || !names.some((other) => other !== name && swarmName(other) === clean);
    return isFree && clean.length <= room ? clean : `${swarmName(clean.slice(0, room - 4))}-${names.indexOf(name)}`;
  }

  note(kind: ChangeKind, path: Path, { values, explains = [] }: Details = {}, decision?: Decision): void {
    const service = path[0] === 'services' && path[1] !== undefined ? String(path[1]) : undefined;
    const { what, why, lesson } = changeWords[kind];
    const filled = (text: Text): Text => say(text, { service: service ?? '', stack: this.name, ...values });
    this.changes.push({
      kind,
      service,
      place: this.#placeOf(path),
      what: filled(what),
      why: filled(why),
      lesson,
      decision,
      explains,
    });
  }

  /** Lists a decision, and returns the choice to go on with. */
  decide(kind: ChangeKind, path: Path, question: Question, explains?: (choice: string) => Subject[]): string {
    const { id, values = {} } = question;
    const given = Object.hasOwn(this.options.choices ?? {}, id) ? this.options.choices?.[id] : undefined;
    const choices = question.choices.map((each) =>
      typeof each === 'number'
        ? { id: String(each), text: say(choiceWords.port, { port: each }) }
        : { id: each, text: say(choiceWords[each], values) },
    );
    const chosen = given ?? question.safe;
    const choice = choices.find((each) => each.id === chosen)?.id ?? choices[0]!.id;
    this.note(kind, path, { values, explains: explains?.(choice) ?? [] }, { id, choices, chosen });
    return choice;
  }

  gather(kind: ChangeKind, path: Path, name: string, explains: readonly Subject[] = []): void {
    const key = `${kind} ${path.slice(0, 2).join('.')}`;
    const entry = this.#gathered.get(key) ?? { kind, path, names: new Set(), explains: [] };
    entry.names.add(name);
    entry.explains.push(...explains);
    this.#gathered.set(key, entry);
  }

  noteGathered(): void {
    for (const { kind, path, names, explains } of this.#gathered.values())
      this.note(kind, path, { values: { names: [...names].join(', ') }, explains });
  }

  /** A text for the stack file with the value at a path of the project: with its variables, and without passwords. */
  text(path: Path, value: string, more: Partial<Setting> = {}): string {
    const name = String(path.findLast((step) => typeof step === 'string'));
    const origin = this.read.originOf(path);
    const { text, change } = this.variables.spell({ service: String(path[1]), name, value, origin, ...more });
    if (change) this.gather(change, path, name);
    return text;
  }

  /** A number, or its variables where a stack turns a text into a number. */
  number(path: Path, value: number, isLast = false): string | number {
    const text = this.text(path, String(value), { isLast });
    return text === String(value) ? value : text;
  }

  /** A size or a duration as it was written, such as `512M`, if a stack reads it the same way. */
  quantity(path: Path, value: string): string {
    const origin = this.read.originOf(path);
    const resolved = origin?.text === undefined ? undefined : this.variables.resolve(origin.text, origin);
    return /^(\d+(\.\d+)?([hs]|ms|[kmg]b?|[KMG]B?))+$/.test(resolved ?? '')
      ? this.variables.keep(origin!.text!)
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
    return variable ? variable + escaped(rest) : this.text(at, path);
  }

  /** The same for people. */
  shown = (path: string): string =>
    this.hostPath(path).join('').replace('${STACK_PROJECT}', '.').replace('${HOME}', '~');

  #placeOf(path: Path): Change['place'] {
    const origin = path.map((_, i) => this.read.originOf(path.slice(0, path.length - i))).find(Boolean);
    const file = relative(this.folder.directory, origin?.file ?? this.read.composeFiles[0] ?? '');
    return { file, line: origin && this.sources.get(keyOf(origin))?.line, key: path.join('.') };
  }
}

/** Adds an entry to a list in a map. */
export function append(fields: Fields, key: string, ...entries: readonly unknown[]): void {
  fields[key] = [...((fields[key] as unknown[] | undefined) ?? []), ...entries];
}

/** The map at a key, which is created if it's missing. */
export const mapAt = (fields: Fields, ...keys: readonly string[]): Fields =>
  keys.reduce((parent, key) => (parent[key] ??= {}) as Fields, fields);
