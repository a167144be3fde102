import { second, type Micros } from '../../sim/index.ts';
import { childOf, type Schema } from './schema.ts';

/** A value that Traefik rejects, with its message. */
export class BadOption extends Error {}

/** An option that is set. Lists from files keep their items, since these may contain commas. */
export interface Node {
  /** As the user spelled it. */
  readonly name: string;
  readonly schema: Schema;
  value: string | readonly string[];
  /** By their names in lower case. */
  readonly children: Map<string, Node>;
}

/** An option that is set but not emulated. */
export interface Unsupported {
  readonly name: string;
  /** Whether requests must not pass without it. */
  readonly blocks: boolean;
}

const units: Readonly<Record<string, Micros>> = {
  ns: 0.001,
  us: 1,
  µs: 1,
  ms: 1000,
  s: second,
  m: 60 * second,
  h: 3600 * second,
};

/** Parses Go's `1m30s`, or a number of seconds. */
function parseDuration(text: string): Micros {
  if (/^[-+]?\d+$/.test(text)) return Number(text) * second;
  const parts = [...text.replace(/^[-+]/, '').matchAll(/(\d+\.?\d*|\.\d+)(ns|us|µs|ms|s|m|h)|./gsu)];
  if (parts.length === 0 || parts.some(([, count]) => count === undefined))
    throw new BadOption(`time: invalid duration ${JSON.stringify(text)}`);
  const total = parts.reduce((sum, [, count, unit = '']) => sum + Number(count) * (units[unit] ?? 0), 0);
  return Math.round(text.startsWith('-') ? -total : total);
}

/** Converts a value to its option's type. Throws BadOption. */
export function typed({ type }: Schema, value: Node['value']): string | number | boolean | readonly string[] {
  if (type === 'list')
    return (typeof value === 'string' ? value.split(',') : value).map((item) => item.trim()).filter(Boolean);
  const text = String(value);
  const invalid = (parser: string): never => {
    throw new BadOption(`strconv.${parser}: parsing ${JSON.stringify(text)}: invalid syntax`);
  };
  if (type === 'bool')
    return /^(1|t|T|true|True|TRUE)$/.test(text) || (!/^(0|f|F|false|False|FALSE)$/.test(text) && invalid('ParseBool'));
  if (type === 'int') return /^[-+]?\d+$/.test(text) ? Number(text) : invalid('ParseInt');
  return type === 'duration' ? parseDuration(text) : text;
}

const zeros: Partial<Record<Schema['type'], string>> = { bool: 'false', int: '0', duration: '0' };
const defaultOf = (schema: Schema): string => schema.byDefault ?? zeros[schema.type] ?? '';

/** A section that may be empty is turned off by any value but `true`, whatever is set below it. */
const isOff = ({ schema: { type }, value }: Node): boolean =>
  type === 'any' ? value === 'false' : type === 'optional section' && !/^(true)?$/i.test(String(value));

const isSection = ({ type, children }: Schema): boolean => type === 'any' || children.length > 0;

/** The children that make a difference: sections that are on, and values other than the default. */
const effective = (node: Node): Node[] =>
  [...node.children.values()].filter((child) => {
    const { schema, value } = child;
    if (isSection(schema)) return !isOff(child);
    return schema.name === '*' || String(typed(schema, value)) !== String(typed(schema, defaultOf(schema)));
  });

/** A section of a decoded configuration. Paths are relative to it: `redirections.entryPoint.to`. */
export class Options {
  readonly #node: Node;
  /** The section's own path, followed by a dot unless it is empty. */
  readonly #prefix: string;

  constructor(node: Node, prefix = '') {
    this.#node = node;
    this.#prefix = prefix;
  }

  /** Whether an option is set at all, or a section is turned on. */
  has(path: string): boolean {
    return this.#find(path).node !== undefined;
  }

  text(path: string): string {
    return this.#value(path) as string;
  }

  flag(path: string): boolean {
    return this.#value(path) as boolean;
  }

  /** An integer, or a duration in microseconds. */
  number(path: string): number {
    return this.#value(path) as number;
  }

  list(path: string): readonly string[] {
    return this.#value(path) as readonly string[];
  }

  /** A section; one that is not set has the defaults. */
  section(path: string): Options {
    const { node, schema } = this.#find(path);
    return new Options(node ?? { name: path, schema, value: '', children: new Map() }, `${this.#prefix}${path}.`);
  }

  /** The sections in a map or a list, by their names. */
  sections(path: string): [name: string, options: Options][] {
    const section = this.section(path);
    return [...section.#node.children.values()].map((node) => [
      node.name,
      new Options(node, `${section.#prefix}${node.name}.`),
    ]);
  }

  /** The values in a map, by their names. */
  values(path: string): [name: string, value: string][] {
    return [...this.section(path).#node.children.values()].map(({ name, value }) => [name, String(value)]);
  }

  /** The names of the options that are set directly in this section, as the table spells them. */
  get names(): string[] {
    return effective(this.#node).map(({ schema }) => schema.name);
  }

  /** The options in this section that are set but not emulated. A section that is not emulated counts as one. */
  get unsupported(): Unsupported[] {
    return effective(this.#node).flatMap((node): Unsupported[] => {
      const name = this.#prefix + node.name;
      const { support, type } = node.schema;
      if (support === 'emulated') return new Options(node, `${name}.`).unsupported;
      if (support === 'no effect' || (type === 'section' && effective(node).length === 0)) return [];
      return [{ name, blocks: support === 'blocks requests' }];
    });
  }

  /** A text that is equal for sections with the same effect, apart from the options named. */
  fingerprint(...except: readonly string[]): string {
    const lines = (node: Node, path: string): string[] =>
      effective(node)
        .filter(({ schema }) => !except.includes(schema.name))
        .flatMap((child) => {
          const own = `${path}.${child.name.toLowerCase()}`;
          return isSection(child.schema)
            ? [own, ...lines(child, own)]
            : [`${own}=${JSON.stringify(typed(child.schema, child.value))}`];
        });
    return lines(this.#node, '').sort().join('\n');
  }

  #value(path: string): unknown {
    const { node, schema } = this.#find(path);
    return typed(schema, node?.value ?? defaultOf(schema));
  }

  #find(path: string): { readonly node: Node | undefined; readonly schema: Schema } {
    let node: Node | undefined = this.#node;
    let { schema } = node;
    for (const name of path.split('.')) {
      const child = childOf(schema, name);
      if (child?.support !== 'emulated') throw new Error(`known-options.ts does not list ${path} as emulated`);
      schema = child;
      node = node?.children.get(name.toLowerCase());
      if (node && isOff(node)) node = undefined;
    }
    return { node, schema };
  }
}
