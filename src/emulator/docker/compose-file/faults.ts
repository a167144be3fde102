import { isAlias, isMap, isScalar, isSeq, parseDocument, type Document, type Range } from 'yaml';
import { messageOf } from '../failure.ts';
import { blame } from './blame.ts';
import { check } from './convert/checks.ts';
import { reference } from './convert/payloads.ts';
import { record, serviceFields } from './fields.ts';
import { interpolate } from './interpolate.ts';
import { forbidden, versionOf } from './load.ts';
import type { Compose, ComposeService } from './types.ts';
import { root, violations, type InvalidValue } from './validate.ts';
import { parseYaml } from '../../text/yaml/decode.ts';
import { YamlError } from '../../text/yaml/source.ts';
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
  let content: Value;
  try {
    content = parseYaml(source);
  } catch (error) {
    return [unreadable(source, error)];
  }
  if (content === null) return [];
  const document = documentOf(source);
  const mark = (at: string, message: string, key?: string): Fault => ({ message, ...placeOf(document, at, key) });
  if (!isDict(content)) return [mark(root, notMapping)];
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

/** Finds values in a file's text by their paths, such as `services.web.ports.0`. */
export function placesIn(source: string): (at: string) => Pick<Fault, 'from' | 'to'> {
  const document = documentOf(source);
  return (at) => placeOf(document, at);
}

const notMapping = 'top-level object must be a mapping';

type Mark = (at: string, message: string, key?: string) => Fault;

const documentOf = (source: string): Document =>
  parseDocument(source, { schema: 'failsafe', uniqueKeys: false, prettyErrors: false, logLevel: 'silent' });

/** The error in a file that isn't a valid YAML mapping, with the line to correct, counted from 1. */
export function syntaxErrorIn(source: string): { readonly message: string; readonly line: number } | undefined {
  try {
    return isDict(parseYaml(source)) ? undefined : { message: notMapping, line: 1 };
  } catch (error) {
    const { message, from } = unreadable(source, error);
    return { message, line: source.slice(0, from).split('\n').length };
  }
}

/**
 * An error in the YAML itself. For a node in the wrong place, the client names the line before the collection that it's in,
 * so a second parser finds the character.
 */
function unreadable(source: string, error: unknown): Fault {
  const message = messageOf(error);
  const known = error instanceof YamlError ? error.line : undefined;
  const line = known ?? Number(/line (\d+)/.exec(message)?.[1] ?? 1);
  let from = source.split('\n', line - 1).reduce((sum, { length }) => sum + length + 1, 0);
  if (known === undefined && !/unmarshal errors|unexpected end of stream/.test(message)) {
    const [first] = documentOf(source).errors;
    // That parser blames a key that is indented too far on the value above it.
    if (first && first.code !== 'BLOCK_AS_IMPLICIT_KEY') from = first.pos[0];
  }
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

const pathOf = (error: string, content: Dict): string => blame(error, [content], '', () => '0')?.path.join('.') ?? root;

/** An invalid use of `$`. */
function variablesIn(content: Dict, mark: Mark): Fault[] {
  try {
    interpolate(content, () => '0');
  } catch (error) {
    const message = messageOf(error);
    if (message.startsWith('invalid interpolation')) return [mark(pathOf(message, content), message)];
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
      const message = `service ${name}: ${messageOf(error)}`;
      return [mark(pathOf(message, { services: { [name]: value } }), message)];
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
