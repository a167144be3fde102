import { isAlias, isCollection, isMap, isScalar, isSeq, parseDocument, visit, type Document, type Range } from 'yaml';
import { messageOf } from '../failure.ts';
import { check } from './convert/checks.ts';
import { reference } from './convert/payloads.ts';
import { record, serviceFields } from './fields.ts';
import { interpolate } from './interpolate.ts';
import { forbidden, versionOf } from './load.ts';
import type { Compose, ComposeService } from './types.ts';
import { root, violations, type InvalidValue } from './validate.ts';
import { parseYaml } from '../../text/yaml/decode.ts';
import { isDict, type Dict, type Value } from '../../text/yaml/value.ts';

/** An error that `docker stack deploy` would report for a Compose file. */
export interface Fault {
  readonly message: string;
  /** The position of the error: offsets in the text. */
  readonly from: number;
  readonly to: number;
}

/**
 * All errors that can be found in a file's text alone. The values of variables are unknown, so in texts with a `$` only
 * its syntax is checked.
 */
export function faultsOf(source: string): Fault[] {
  const document = parseDocument(source, { schema: 'failsafe', prettyErrors: false, logLevel: 'silent' });
  let content: Value;
  try {
    content = parseYaml(source);
  } catch (error) {
    return [unreadable(source, document, messageOf(error))];
  }
  if (content === null) return [];
  const mark = (at: string, message: string, key?: string): Fault => ({ message, ...placeOf(document, at, key) });
  if (!isDict(content)) return [mark(root, 'top-level object must be a mapping')];
  const found = [...forbiddenIn(content, mark), ...variablesIn(content, mark)];
  try {
    for (const wrong of reported(violations(content, versionOf(content))))
      if (!textAt(content, wrong.at)?.includes('$') && !Object.hasOwn(forbidden, wrong.key ?? ''))
        found.push(mark(wrong.at, `${wrong.at} ${wrong.words}`, wrong.key));
  } catch (error) {
    found.push(mark('version', messageOf(error)));
  }
  return found.length > 0 ? found : undefinedIn(content, mark);
}

type Mark = (at: string, message: string, key?: string) => Fault;

/** Where an error is that Docker reports without a line: an unquoted `{{.Node.ID}}`, or an alias without an anchor. */
function offsetOfUnplaced(document: Document, message: string): number | undefined {
  const offsets: (number | undefined)[] = [];
  visit(document, {
    Pair(_, { key }) {
      if (message.includes('invalid map key') && isCollection(key)) offsets.push(key.range?.[0]);
    },
    Alias(_, { source, range }) {
      if (message.includes(`unknown anchor '${source}'`)) offsets.push(range?.[0]);
    },
  });
  return offsets[0];
}

/** An error in the YAML itself: at the character where the parser failed, or on the line that the message names. */
function unreadable(source: string, document: Document, message: string): Fault {
  const line = Number(/line (\d+)/.exec(message)?.[1] ?? 1);
  const start =
    source
      .split('\n')
      .slice(0, line - 1)
      .join('\n').length + (line > 1 ? 1 : 0);
  const from =
    offsetOfUnplaced(document, message) ??
    document.errors.find(({ code }) => code !== 'DUPLICATE_KEY')?.pos[0] ??
    start;
  const end = source.indexOf('\n', from);
  return { message, from, to: end < 0 ? source.length : end };
}

/** Drops `oneOf` errors that a more specific error follows. */
const reported = (wrong: readonly InvalidValue[]): readonly InvalidValue[] =>
  wrong.filter(({ kind, at }, i) => kind !== 'oneOf' || !wrong[i + 1]?.at.startsWith(at));

const servicesOf = (content: Dict): [string, Dict][] => {
  const services = content['services'];
  return isDict(services) ? Object.entries(services).filter((entry): entry is [string, Dict] => isDict(entry[1])) : [];
};

const forbiddenIn = (content: Dict, mark: Mark): Fault[] =>
  servicesOf(content).flatMap(([name, service]) =>
    Object.keys(service)
      .filter((key) => Object.hasOwn(forbidden, key))
      .map((key) => mark(`services.${name}`, `${key}: ${forbidden[key] ?? ''}`, key)),
  );

/** An invalid use of `$`. */
function variablesIn(content: Dict, mark: Mark): Fault[] {
  try {
    interpolate(content, () => '0');
  } catch (error) {
    const message = messageOf(error);
    const at = /^invalid interpolation format for (.*?): "/.exec(message)?.[1];
    if (at !== undefined) return [mark(at.replaceAll('.[]', ''), message)];
  }
  return [];
}

/**
 * References of services to networks, volumes, secrets or configs that the file does not define, and values out of
 * range.
 */
function undefinedIn(content: Dict, mark: Mark): Fault[] {
  const section = (key: string): Dict => {
    const value = content[key];
    return isDict(value) ? value : {};
  };
  const [networks, volumes, secrets, configs] = ['networks', 'volumes', 'secrets', 'configs'].map(section);
  const file = { networks, volumes, secrets, configs } as unknown as Compose;
  return servicesOf(content).flatMap(([name, value]) => {
    if (JSON.stringify(value).includes('$')) return [];
    try {
      const service = record(serviceFields)(value, () => undefined) as ComposeService;
      for (const each of service.secrets ?? []) reference('secret', '', each, file.secrets);
      for (const each of service.configs ?? []) reference('config', '', each, file.configs);
      check(service, file);
      return [];
    } catch (error) {
      const message = messageOf(error);
      const [, kind, what] = /^undefined (network|volume|secret|config) "(.*)"$/.exec(message) ?? [];
      return [mark(`services.${name}`, `service ${name}: ${message}`, kind && `${kind}s.${what ?? ''}`)];
    }
  });
}

/** The value at a path, if it is a text. */
function textAt(value: Value | undefined, at: string): string | undefined {
  if (at === '' || value === undefined) return typeof value === 'string' ? value : undefined;
  if (typeof value !== 'object' || value === null) return undefined;
  const key = Object.keys(value).find((name) => at === name || at.startsWith(`${name}.`));
  return key === undefined ? undefined : textAt((value as Dict)[key], at.slice(key.length + 1));
}

/**
 * The position of a path in the text: that of a value on the same line as its key, otherwise that of the key. `key` is
 * one level below the path.
 */
function placeOf(document: Document, at: string, key = ''): Pick<Fault, 'from' | 'to'> {
  let node: unknown = document.contents;
  let range: Range | null | undefined;
  let rest = [at === root ? '' : at, key].filter((part) => part !== '').join('.');
  while (rest !== '') {
    if (isAlias(node)) node = node.resolve(document);
    let name: string | undefined;
    if (isMap(node)) {
      const pair = node.items.find((each) => {
        const own = isScalar(each.key) ? String(each.key.value) : '';
        return rest === own || rest.startsWith(`${own}.`);
      });
      if (!pair || !isScalar(pair.key)) break;
      name = String(pair.key.value);
      range = pair.key.range;
      node = pair.value;
    } else if (isSeq(node)) {
      const place = rest.split('.')[0] ?? '';
      name = place;
      // An entry of a list by its number, or by its text.
      node = node.items[Number(place)] ?? node.items.find((each) => isScalar(each) && each.value === rest);
      range = (node as { range?: Range } | undefined)?.range ?? range;
    } else break;
    rest = rest.slice(name.length + 1);
  }
  if (key === '' && isScalar(node) && node.range && node.range[1] > node.range[0]) range = node.range;
  const [from = 0, to = 0] = range ?? [];
  return { from, to };
}
