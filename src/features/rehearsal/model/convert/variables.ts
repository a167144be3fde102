import {
  ComposeVariables,
  interpolateAsStack,
  type Origin,
  type ResolvedProject,
} from '../../../../lab/rules/compose-project.ts';
import { isHarmless, type Declared } from '../../../../sharing/private/harmless.ts';
import { escaped, namesIn, shellTemplate, shownBy, splitsOf, withNames } from './templates.ts';

/* Writes values so that a stack's interpolation gives them back, and collects the variables that this takes. */

/** A project's own variable with such a name gets another one. Exporting it would fail, or change how programs work. */
const reserved = new RegExp(
  `^(${String.raw`_ PATH CDPATH HOME (OLD)?PWD SHELL USER(NAME)? LOGNAME HOST(NAME)? E?[UG]ID GROUPS PPID RANDOM SECONDS LINENO
  IFS ENV TERM TMPDIR LANG PS\d PROMPT\w* HIST\w+ SHELLOPTS path status \w+_(PROXY|proxy) \w+_OPTIONS
  (BASH|LD_|LC_|SSH_|SSL_|GIT_|COMPOSE_|STACK_|BUILDX_|NODE_(?!ENV$)|NPM_|npm_|PYTHON)\w*
  DOCKER_(HOST|CONTEXT|CONFIG|TLS\w*|CERT_PATH|API_VERSION|BUILDKIT|DEFAULT_PLATFORM|CONTENT_TRUST)`
    .split(/\s+/)
    .join('|')})$`,
);

export interface Setting {
  readonly service: string;
  /** The variable, label or key whose value it is. */
  readonly name: string;
  readonly value: string;
  readonly origin: Origin | undefined;
  /** Only a harmless value may be written out, as for a variable or a build argument. */
  readonly isSorted?: boolean;
  /** Which of its text's parts with the same value it is, as in `${PORT:-80}:80`. -1 is the last. */
  readonly occurrence?: number;
}

export interface Spelling {
  readonly text: string;
  readonly change?: 'private-value' | 'resolved-variable';
}

/** A variable that the converter has made up. */
export interface Moved {
  readonly value: string;
  /** A word of the shell that computes it from the project's variables. */
  readonly word: string | undefined;
}

function attempt(interpolate: () => string): string | undefined {
  try {
    return interpolate();
  } catch {
    return undefined;
  }
}

export const underCompose = (text: string, { variables }: Pick<Origin, 'variables'>): string | undefined =>
  attempt(() =>
    new ComposeVariables(
      (name) => variables.get(name),
      () => undefined,
    ).interpolate(text, []),
  );

export class StackVariables {
  /** The project's variables that the stack uses, with their values if they have any. */
  readonly kept = new Map<string, string | undefined>();
  /** Their names begin with `STACK_ENV_`, so no program and no other project reads them by mistake. */
  readonly moved = new Map<string, Moved>();
  /** Variables that the stack uses, and that have neither a value nor a default. */
  readonly unset = new Set<string>();
  /** The project's variables that had to get another name. */
  readonly renamed = new Map<string, string>();
  readonly #project: ReadonlyMap<string, string>;
  readonly #declared: Declared;
  readonly #source: string;
  readonly #mentioned: ReadonlySet<string>;

  /** @param texts those of the Compose files */
  constructor({ variables }: ResolvedProject, declared: Declared, texts: readonly string[]) {
    this.#project = variables;
    this.#declared = declared;
    this.#source = texts.join('\n');
    this.#mentioned = new Set(namesIn(this.#source));
  }

  /** The name of a variable with this value. It has the service's name too if the setting's own is taken. */
  define(service: string, setting: string, value: string, word?: string): string {
    const named = (text: string): string => `STACK_ENV_${text.replace(/\W+/g, '_').toUpperCase()}`;
    const fits = (name: string): boolean => {
      const known = this.moved.get(name);
      return !known || (known.value === value && known.word === word);
    };
    let name = fits(named(setting)) ? named(setting) : named(`${service}_${setting}`);
    for (let n = 2; !fits(name); n++) name = named(`${service}_${setting}_${n}`);
    this.moved.set(name, { value, word });
    return name;
  }

  /** A text of the project with the names that variables.sh gives to its variables, which it then exports. */
  adopt(text: string, { variables }: Pick<Origin, 'variables'>): string {
    return withNames(text, (name) => {
      const value = variables.get(name);
      if (value === undefined && !new RegExp(`\\{${name}:?[-+]`).test(text)) this.unset.add(name);
      // An included project may have its own value.
      const isOwn = value === this.#project.get(name);
      const used = isOwn ? name.replace(reserved, 'STACK_VAR_$&') : this.define('included', name, value ?? '');
      if (isOwn) this.kept.set(used, value ?? this.kept.get(used));
      if (used !== name) this.renamed.set(name, used);
      return used;
    });
  }

  spell(setting: Setting): Spelling {
    const { service, name, value, origin, isSorted = false } = setting;
    const hasVariables = origin?.text !== undefined && namesIn(origin.text).length > 0;
    const part = hasVariables ? partFor(setting, origin) : undefined;
    if (origin && part !== undefined && namesIn(part).length > 0) return this.#spellTemplate(setting, part, origin);
    const isResolved = hasVariables && part === undefined && comesFromVariable(value, origin);
    const isPrivate = (isSorted || isResolved) && !isHarmless(value, this.#declared, name);
    const text = isPrivate ? `\${${this.define(service, name, value)}}` : escaped(value);
    return { text, ...(isResolved ? { change: 'resolved-variable' } : isPrivate && { change: 'private-value' }) };
  }

  #spellTemplate({ service, name, value, isSorted }: Setting, template: string, origin: Origin): Spelling {
    const text = this.adopt(template, origin);
    const isUnderstood = attempt(() => interpolateAsStack(template, (each) => origin.variables.get(each))) === value;
    const isShown = [name, ...namesIn(template)].every((each) => isHarmless(shownBy(template), this.#declared, each));
    // A stack would take the first brace for the end of a nested default.
    if (isUnderstood && !/\$\{[^}]*\$/.test(text) && (isShown || !isSorted)) return { text };
    const [, only] = /^\$\{(\w+):?-[^$}]*\}$/.exec(template) ?? [];
    if (only !== undefined && text === template && this.#isAlways(only, template)) {
      this.kept.set(only, value);
      return { text: `\${${only}}`, change: 'private-value' };
    }
    const word = shellTemplate(text);
    return {
      text: `\${${this.define(service, name, value, word)}}`,
      change: word ? 'private-value' : 'resolved-variable',
    };
  }

  /** Whether the Compose files use a variable. */
  isMentioned(name: string): boolean {
    return this.#mentioned.has(name);
  }

  /** Whether a variable always has the same default, which can then become its value. */
  #isAlways(name: string, template: string): boolean {
    return !new RegExp(`\\$\\{?${name}\\b`).test(this.#source.replaceAll(template, ''));
  }
}

/** The part of a written text that stands for a setting's value. Compose drops the slash at the end of a path. */
function partFor({ value, occurrence = 0 }: Setting, origin: Origin): string | undefined {
  const isSame = (part: string): boolean => underCompose(part, origin) === value || part === `${escaped(value)}/`;
  const [same] = splitsOf(origin.text!)
    .map((parts) => parts.filter(isSame))
    .filter((parts) => parts.length > 0);
  return same?.at(occurrence) ?? same?.[0];
}

/** Whether a value that no part of its text stands for has some of a variable in it, as a word of `${OPTIONS}` does. */
function comesFromVariable(value: string, origin: Origin): boolean {
  const text = origin.text!.replaceAll('$$', '');
  return (text.match(/\$\{[^}]*\}+|\$\w+/g) ?? []).some((reference) => {
    const filled = underCompose(reference, origin) ?? origin.variables.get(namesIn(reference)[0] ?? '');
    return filled ? value.includes(filled) || filled.includes(value) : false;
  });
}
