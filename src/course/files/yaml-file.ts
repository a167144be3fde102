import {
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  parseDocument,
  visit,
  type Alias,
  type Document,
  type Pair,
  type YAMLError,
} from 'yaml';
import type { z } from 'zod';
import { nearest, suggest } from '../../text/nearest.ts';
import { explain, withPeriod, type Flaw, type Path } from '../../validation/mistake.ts';
import { ownFlaw, type Schema } from '../../validation/schemas.ts';
import { sentenceOf } from './flaws.ts';
import type { SourceFile } from './source-file.ts';

export type { Path };

type Mapping = Record<PropertyKey, unknown>;

/** YAML that knows the line of each value, so that mistakes can be reported where they are. */
export class YamlFile {
  /** Undefined after a syntax error. */
  readonly value: unknown;
  readonly #source: SourceFile;
  readonly #document: Document;
  readonly #lines = new LineCounter();
  readonly #lineInFile: (line: number) => number;

  /** `text` and `lineInFile` are for YAML inside another file, as in the front matter of MDX. */
  constructor(source: SourceFile, text = source.text, lineInFile = (line: number) => line) {
    this.#source = source;
    this.#lineInFile = lineInFile;
    this.#document = parseDocument(text, { lineCounter: this.#lines, prettyErrors: false, logLevel: 'silent' });
    const [error] = this.#document.errors;
    this.value = error ? this.#reportSyntax(error, text) : this.#toValue();
  }

  report(path: Path, mistake: string | Flaw): undefined {
    const message = typeof mistake === 'string' ? mistake : sentenceOf(path.at(-1), mistake);
    return this.#source.report(this.lineOf(path), message);
  }

  lineOf(path: Path): number {
    return this.#lineAt(this.#offsetOf(path));
  }

  /** Reports the numbers below a path that would read differently as text, such as the version 1.10. */
  reportAlteredNumbers(path: Path): void {
    const node = this.#document.getIn(path, true);
    visit(isNode(node) ? node : null, {
      Scalar: (_, { value, source, range }) => {
        if (typeof value === 'number' && String(value) !== source)
          this.#source.report(
            this.#lineAt(range![0]),
            `YAML reads ${source} as the number ${value}. Put it in quotes.`,
          );
      },
    });
  }

  /** The whole file as the schema reads it; undefined if it doesn't fit. */
  read<T>(schema: z.ZodType<T>): T | undefined {
    return this.value === undefined ? undefined : this.readAt([], this.value, schema);
  }

  /**
   * The value at a path as the schema reads it; undefined if it doesn't fit. An unknown field is reported, and then read
   * as the field that was meant or else ignored, so that it doesn't hide the file's other mistakes.
   */
  readAt<T>(path: Path, value: unknown, schema: z.ZodType<T> | Schema<T>): T | undefined {
    // The known fields of each mapping that has others. Only the error map sees an issue's schema.
    const known = new Map<unknown, string[]>();
    const { data, error } = schema.safeParse(value, {
      error: (issue) => {
        if (issue.code === 'unrecognized_keys') known.set(issue.input, Object.keys((issue.inst as z.ZodObject).shape));
        return explainIssue(issue);
      },
    });
    const issues = error?.issues.flatMap(withinUnion) ?? [];
    const unknown = issues.filter((issue) => issue.code === 'unrecognized_keys');
    for (const issue of unknown) {
      const mapping = issue.path.reduce((parent, key) => (parent as Mapping)[key], value) as Mapping;
      const at = [...path, ...(issue.path as Path)];
      // YAML's tags, such as `!!binary`, make other kinds of object.
      if (Object.getPrototypeOf(mapping) !== Object.prototype)
        return this.report(at, `This must be ${typeNames['object']}.`);
      for (const key of issue.keys) this.#correct(at, mapping, key, known.get(mapping)!);
    }
    if (unknown.length > 0) return this.readAt(path, value, schema);
    for (const issue of issues) {
      const at = [...path, ...(issue.path as Path)];
      const name = at.findLast((key) => typeof key === 'string');
      this.report(at, `${name === undefined ? 'This file' : `"${name}"`} ${issue.message}`);
    }
    return data;
  }

  #correct(path: Path, mapping: Mapping, key: string, known: readonly string[]): void {
    this.report([...path, key], `There is no field "${key}" here. ${suggest(key, known)}`);
    const meant = nearest(key, known);
    if (meant !== undefined && !Object.hasOwn(mapping, meant)) {
      mapping[meant] = mapping[key];
      // Mistakes within its value are then found at their lines.
      const name = pairOf(this.#document.getIn(path), key)?.key;
      if (isScalar(name)) name.value = meant;
    }
    Reflect.deleteProperty(mapping, key);
  }

  /** The parser only notices a missing bracket where the next entry begins, which may be far away. */
  #reportSyntax(error: YAMLError, text: string): undefined {
    const [, bracket] = /^Flow \w+ .*end with a ([}\]])/.exec(error.message) ?? [];
    if (bracket === undefined) return this.#source.report(this.#lineAt(error.pos[0]), explainSyntax(error, text));
    const opener = bracket === '}' ? '{' : '[';
    let opening = error.pos[0];
    visit(this.#document, {
      Collection: (_, { flow, range }) => {
        const [start, end] = range!;
        if (
          flow &&
          start <= error.pos[0] &&
          end >= text.slice(0, error.pos[0]).trimEnd().length &&
          text[start] === opener
        )
          opening = Math.min(opening, start);
      },
    });
    return this.#source.report(this.#lineAt(opening), `Add the missing ${bracket}. If this is text, put it in quotes.`);
  }

  #toValue(): unknown {
    try {
      return this.#document.toJS() ?? {};
    } catch (error) {
      return this.#reportAliases(error as Error);
    }
  }

  /** The parser throws for an alias without an anchor, and for aliases that expand to too much. */
  #reportAliases(error: Error): undefined {
    const aliases: Alias[] = [];
    visit(this.#document, { Alias: (_, alias) => void aliases.push(alias) });
    const unknown = aliases.find((alias) => !alias.resolve(this.#document));
    const line = this.#lineAt((unknown ?? aliases.at(-1))?.range?.[0] ?? 0);
    if (unknown)
      return this.#source.report(line, `Define the anchor &${unknown.source} before the alias *${unknown.source}.`);
    if (!error.message.includes('alias count')) return this.#source.report(line, `${error.message}.`);
    return this.#source.report(
      line,
      'Aliases repeat one value more than 100 times, counting those within other aliases. Write some of them out.',
    );
  }

  #lineAt(offset: number): number {
    return this.#lineInFile(Math.max(1, this.#lines.linePos(offset).line));
  }

  /** Where the value at a path begins or, if there is none, the nearest value around it. */
  #offsetOf(path: Path): number {
    let node: unknown = this.#document.contents;
    let offset = 0;
    for (const key of path) {
      const pair = pairOf(node, key);
      node = isSeq(node) ? node.items[Number(key)] : pair?.value;
      const start = pair?.key ?? node;
      if (isNode(start)) offset = start.range?.[0] ?? offset;
    }
    return offset;
  }
}

const pairOf = (node: unknown, key: PropertyKey): Pair | undefined =>
  isMap(node) ? node.items.find((each) => isScalar(each.key) && String(each.key) === key) : undefined;

/** If a value has the type of one of a union's alternatives, its mistakes are those inside it. */
function withinUnion(issue: z.core.$ZodIssue): z.core.$ZodIssue[] {
  const alternatives = issue.code === 'invalid_union' ? issue.errors : [];
  const meant = alternatives.find((all) =>
    all.every(({ code, path }) => path.length > 0 || code === 'unrecognized_keys'),
  );
  return meant?.flatMap((each) => withinUnion({ ...each, path: [...issue.path, ...each.path] })) ?? [issue];
}

function explainSyntax({ code, message, pos }: YAMLError, text: string): string {
  const fromLine = text.slice(text.lastIndexOf('\n', pos[0]) + 1);
  if (/^[ \w-]*(?:：|:?\u3000)/.test(fromLine))
    return 'This line has a full-width colon or space. YAML needs ordinary ones.';
  const needsQuotes = ['BLOCK_AS_IMPLICIT_KEY', 'BLOCK_IN_FLOW', 'BAD_SCALAR_START', 'UNEXPECTED_TOKEN'].includes(code);
  if ((needsQuotes || code === 'MISSING_CHAR') && /^[^\n]*\{[\w.-]+\}/.test(fromLine))
    return 'YAML reads the braces on this line as a mapping. Put the whole value in quotes.';
  return `${message}.${needsQuotes ? ' If this is a command or other text, put it in quotes.' : ''}`;
}

const typeNames: Readonly<Record<string, string>> = {
  string: 'text. Put it in quotes',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list, with a "-" before each item',
  object: 'a mapping, with a "name: value" on each line',
  record: 'a mapping, with a "name: value" on each line',
};

/** Continues a sentence that begins with the field's name. */
function explainIssue(issue: z.core.$ZodRawIssue): string {
  if (issue.input === undefined) return 'is missing.';
  const flaw = ownFlaw(issue);
  if (flaw) return withPeriod(explain(flaw));
  switch (issue.code) {
    case 'invalid_key':
      return issue.issues[0]!.message;
    case 'invalid_type':
      return `must be ${typeNames[issue.expected] ?? issue.expected}.`;
    case 'invalid_value':
      return `must be one of: ${issue.values.join(', ')}.`;
    case 'too_small':
      return issue.origin === 'number' ? `must be at least ${issue.minimum}.` : "can't be empty.";
    case 'too_big':
      return `can't be ${issue.origin === 'number' ? 'more' : 'longer'} than ${issue.maximum}.`;
    default:
      return "isn't valid here.";
  }
}
