import { interpolateAsStack, type Origin, type ResolvedProject } from '../../../../lab/rules/compose-project.ts';
import { isDistinctive, isPassword, passwordsIn } from './passwords.ts';

/* Writes values so that a stack's interpolation gives them back, and collects the variables that this takes. */

/** Exporting these would fail, or would change how the shell or the Docker client works. */
const reserved =
  /^(_|PATH|CDPATH|HOME|(OLD)?PWD|SHELL|USER(NAME)?|LOGNAME|HOST(NAME)?|E?[UG]ID|GROUPS|PPID|RANDOM|SECONDS|LINENO|IFS|ENV|TERM|TMPDIR|LANG|PS\d|PROMPT\w*|HIST\w+|SHELLOPTS|(BASH|LD_|LC_|SSH_|COMPOSE_|STACK_|BUILDX_)\w*|DOCKER_(HOST|CONTEXT|CONFIG|TLS\w*|CERT_PATH|API_VERSION|BUILDKIT|DEFAULT_PLATFORM|CONTENT_TRUST)|\w+_(PROXY|proxy)|path|status)$/;

export const escaped = (text: string): string => text.replaceAll('$', '$$$$');

export const namesIn = (text: string): string[] =>
  [...text.replaceAll('$$', '').matchAll(/\$\{?([a-z_]\w*)/gi)].map(([, name]) => name!);

/** The parts of a written text that may stand for one value of its long form: of `KEY=value`, `80:80` or a command. */
const partsOf = (text: string): string[] => [
  text,
  text.slice(text.indexOf('=') + 1),
  ...(text.replace(/\/(tcp|udp)$/, '').match(/(?:\$\{[^}]*\}|[^:])+/g) ?? []),
  ...(text.match(/(?:\$\{[^}]*\}|"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) =>
    word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'),
  ),
];

export interface Setting {
  readonly service: string;
  /** The variable, label or key whose value it is. */
  readonly name: string;
  readonly value: string;
  readonly origin: Origin | undefined;
  /** The whole command, if the value is one of its words. */
  readonly context?: string;
  /** Of two parts with the same value, it's the later one. */
  readonly isLast?: boolean;
}

export interface Spelling {
  readonly text: string;
  readonly change?: 'password' | 'resolved-variable';
}

export class StackVariables {
  /** What variables.sh exports. */
  readonly values = new Map<string, string>();
  /** Variables that the stack uses, and that have neither a value nor a default. */
  readonly unset = new Set<string>();
  /** The project's passwords that can be recognized anywhere. */
  readonly passwords: readonly string[];
  readonly #project: ReadonlyMap<string, string>;
  readonly #mentioned: ReadonlySet<string>;

  /** @param texts those of the Compose files */
  constructor({ variables, project }: ResolvedProject, texts: readonly string[]) {
    const environments = Object.values(project.services).flatMap((each) => Object.entries(each.environment ?? {}));
    const passedOn = environments.flatMap(([name, value]) => (value === null ? name : []));
    this.#project = variables;
    this.#mentioned = new Set([...texts.flatMap(namesIn), ...passedOn]);
    const settings = [...environments, ...[...variables].filter(([name]) => this.#mentioned.has(name))];
    const found = settings.flatMap(([name, value]) => (value && isPassword(name, value) ? value : []));
    this.passwords = [...new Set(found)].filter((each) => isDistinctive(each) && !each.startsWith('/'));
  }

  /** A reference to a variable with this value, under the setting's own name if that is free. */
  define(service: string, wanted: string, value: string): string {
    const clean = (text: string): string => text.replace(/\W+/g, '_').replace(/^(?=\d)/, '_');
    const fits = (name: string): boolean => {
      const known = this.values.get(name) ?? (this.#mentioned.has(name) ? (this.#project.get(name) ?? null) : value);
      return known === value && !reserved.test(name);
    };
    const longer = clean(
      `${reserved.test(`${service}_x`.toUpperCase()) ? 'APP_' : ''}${service}_${wanted}`,
    ).toUpperCase();
    let name = /^[A-Z]/.test(wanted) && fits(clean(wanted)) ? clean(wanted) : longer;
    for (let n = 2; !fits(name); n++) name = `APP_${longer}_${n}`;
    this.values.set(name, value);
    return `\${${name}}`;
  }

  /** What a stack makes of a text; undefined if it can't use it. */
  resolve(text: string, origin: Origin): string | undefined {
    const isUsable = (name: string): boolean =>
      !reserved.test(name) && origin.variables.get(name) === this.#project.get(name);
    if (!namesIn(text).every(isUsable)) return undefined;
    try {
      return interpolateAsStack(text, (name) => origin.variables.get(name));
    } catch {
      return undefined;
    }
  }

  /** Exports the variables of a text that goes into the stack as it was written. */
  keep(text: string): string {
    for (const name of namesIn(text)) {
      const value = this.#project.get(name);
      if (value !== undefined) this.values.set(name, value);
      else if (!new RegExp(`\\{${name}:?-`).test(text)) this.unset.add(name);
    }
    return text;
  }

  spell(setting: Setting): Spelling {
    const { service, name, value, origin, context = `${name}=${value}` } = setting;
    const written = origin?.text ?? '';
    const parts = namesIn(written).length > 0 ? partsOf(written).filter((part) => namesIn(part).length > 0) : [];
    const same = origin ? parts.filter((part) => this.resolve(part, origin) === value) : [];
    const text = setting.isLast ? same.at(-1) : same[0];
    const fromVariables = namesIn(written).flatMap((each) => {
      const known = origin?.variables.get(each) ?? '';
      return isPassword(each, known) ? known : [];
    });
    const inside = [...passwordsIn(context), ...fromVariables, ...this.passwords].filter((each) =>
      value.includes(each),
    );
    const isWhole = isPassword(name, value);
    if (text !== undefined) {
      // What the text itself gives away: its defaults, and what is between its variables.
      const shown = text.replace(/\$\{\w+(?::?-([^}]*)|:?\?[^}]*)?\}|\$\w+/g, '$1');
      const leaks = isWhole ? isPassword(name, shown) : inside.some((each) => shown.includes(each));
      if (!leaks && passwordsIn(text).length === 0) return { text: this.keep(text) };
    }
    if (isWhole) return { text: this.define(service, name, value), change: 'password' };
    if (inside.length > 0) return { text: this.#hide(setting, inside), change: 'password' };
    const isResolved = parts.length > 0 && !partsOf(written).includes(escaped(value));
    return { text: escaped(value), ...(isResolved && { change: 'resolved-variable' }) };
  }

  #hide({ service, name, value }: Setting, passwords: readonly string[]): string {
    const patterns = [...new Set(passwords)]
      .sort((a, b) => b.length - a.length)
      .map((each) => {
        const pattern = each.replace(/[^\w\s]/g, '\\$&');
        // In a URL, the user and the database often have the same name as the password.
        return value.includes(`:${each}@`) && !isDistinctive(each) ? `(?<=:)${pattern}(?=@)` : pattern;
      });
    // A key has more lines than the one that was found.
    if (value.includes('PRIVATE KEY')) return this.define(service, name, value);
    return value
      .split(new RegExp(`(${patterns.join('|')})`))
      .map((part, i) => (i % 2 === 0 ? escaped(part) : this.define(service, `${name}_PASSWORD`, part)))
      .join('');
  }
}
