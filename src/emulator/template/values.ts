import { mix } from '../sim/index.ts';
import { fromBase64 } from '../text/base64.ts';

/*
 * The values that templates work with. Texts, Booleans and the integers of Go's type int are those of JavaScript, lists
 * are arrays, and maps are objects. The classes below represent Go types that JavaScript does not distinguish.
 */

/** A value of another Go type: a duration, a uint64, a float64, bytes. */
export class Typed {
  readonly type: string;
  readonly json: unknown;
  /** What Go prints for it. */
  readonly text: string;

  constructor(type: string, json: unknown, text: string) {
    this.type = type;
    this.json = json;
    this.text = text;
  }
}

/** A pointer, which may be nil. */
export class Pointer {
  /** The type's name with its asterisk: `*swarm.UpdateStatus` */
  readonly type: string;
  /** Undefined for a nil pointer. */
  readonly to: unknown;
  /** The text that the pointer prints for itself, if its type has a method for that. */
  readonly says: string | undefined;

  constructor(type: string, to?: unknown, says?: string) {
    this.type = type;
    this.to = to;
    this.says = says;
  }
}

/** A struct, with its fields in order and its JSON. */
export class Struct {
  readonly type: string;
  readonly fields: ReadonlyMap<string, unknown>;
  readonly json: unknown;
  /** Whether the fields are methods, so that Go checks the number of their arguments. */
  readonly methods: boolean;

  constructor(type: string, fields: ReadonlyMap<string, unknown>, json: unknown, methods = false) {
    this.type = type;
    this.fields = fields;
    this.json = json;
    this.methods = methods;
  }
}

/** A float as Go prints it: with as few digits as identify it, and an exponent below 0.0001 or from a million on. */
export function floatText(value: number): string {
  const exponent = Number(value.toExponential().split('e')[1]);
  if (value === 0 || (exponent >= -4 && exponent < 6)) return String(value);
  return value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2');
}

export const bytes = (base64: string): Typed =>
  new Typed('[]uint8', base64, `[${new TextEncoder().encode(fromBase64(base64)).join(' ')}]`);

const types = new WeakMap<object, string>();

/** Sets the Go type of a list or map. Without it, they are `[]string` and `map[string]string`. */
export function withType<T extends object>(value: T, type: string): T {
  types.set(value, type);
  return value;
}

/** A nil map and a nil slice: printed like empty ones, null in JSON. */
export const nilMap: Readonly<Record<string, unknown>> = Object.freeze({});
export const nilSlice: readonly unknown[] = Object.freeze([]);

/** JSON that the client decodes without a Go type: numbers are json.Number, and a missing key of a map is an error. */
export function untyped(json: unknown): unknown {
  if (typeof json === 'number') return new Typed('json.Number', json, String(json));
  if (Array.isArray(json)) return withType(json.map(untyped), '[]interface {}');
  if (typeof json !== 'object' || json === null) return json;
  const map = Object.fromEntries(Object.entries(json).map(([key, each]) => [key, untyped(each)]));
  return withType(map, 'map[string]interface {}');
}

/** The name of a value's Go type. */
export function typeOf(value: unknown): string {
  if (value instanceof Typed || value instanceof Pointer || value instanceof Struct) return value.type;
  if (value === undefined || value === null) return '<nil>';
  if (typeof value === 'object') return types.get(value) ?? (Array.isArray(value) ? '[]string' : 'map[string]string');
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'string') return 'string';
  return typeof value === 'number' && !Number.isInteger(value) ? 'float64' : 'int';
}

/** The value that a pointer points to; any other value is returned unchanged. */
export const target = (value: unknown): unknown => (value instanceof Pointer ? value.to : value);

/** A value's JSON, nested values included. */
export function bare(value: unknown): unknown {
  if (value instanceof Typed || value instanceof Struct) return value.json;
  if (value instanceof Pointer) return bare(value.to);
  if (value === nilMap || value === nilSlice) return null;
  if (Array.isArray(value)) return value.map(bare);
  if (typeof value === 'bigint') return Number(value);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, bare(each)]));
}

/** Whether a value counts as true: all do except false, 0, '', nil and empty lists and maps. */
export function truth(value: unknown): boolean {
  if (value instanceof Struct) return true;
  if (value instanceof Pointer) return value.to !== undefined;
  if (value instanceof Typed) return value.type === 'json.Number' || Boolean(value.json);
  return typeof value === 'object' && value !== null ? Object.keys(value).length > 0 : Boolean(value);
}

/** A memory address as Go prints it. */
const address = (what: string): string =>
  `0xc000${(mix('address', what)[0] ?? 0).toString(16).padStart(8, '0').slice(0, 6)}`;

export const addressOf = (pointer: Pointer): string => address(pointer.type + JSON.stringify(bare(pointer)));

/** A value as `print` shows it. Within another value (`inside`), a pointer is shown as an address. */
export function textOf(value: unknown, inside = false): string {
  if (value === undefined || value === null) return '<nil>';
  if (value instanceof Typed) return value.text;
  if (value instanceof Struct) return structText(value);
  if (value instanceof Pointer) {
    if (value.says !== undefined) return value.says;
    if (value.to === undefined) return '<nil>';
    if (value.to instanceof Typed && value.to.type.startsWith('time.')) return value.to.text;
    const shown = !inside && typeof value.to === 'object' && !(value.to instanceof Typed);
    return shown ? `&${textOf(value.to)}` : addressOf(value);
  }
  if (Array.isArray(value)) return `[${value.map((each) => textOf(each, true)).join(' ')}]`;
  if (typeof value !== 'object') return `${value as string | number | bigint | boolean}`;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return `map[${entries.map(([key, each]) => `${key}:${textOf(each, true)}`).join(' ')}]`;
}

/** A value as an action prints it. For a pointer this is the value that it points to. */
export function printed(value: unknown): string {
  if (value === undefined || value === null) return '<no value>';
  if (value instanceof Pointer && value.says === undefined && value.to !== undefined) return textOf(value.to);
  return textOf(value);
}

/** The fields of an embedded struct: the index of the first one, and of the one after the last. */
const embedded: Readonly<Record<string, readonly [number, number]>> = {
  'swarm.Service': [1, 4],
  'swarm.Node': [1, 4],
  'swarm.Secret': [1, 4],
  'swarm.Config': [1, 4],
  'swarm.ServiceSpec': [0, 2],
  'swarm.NodeSpec': [0, 2],
  'swarm.SecretSpec': [0, 2],
  'swarm.ConfigSpec': [0, 2],
  'context.contextWithTLSListing': [0, 3],
};

function structText({ type, fields, methods }: Struct): string {
  // The fields of a row are functions, so that Go prints the row's own members: a nil header and a pointer to the data.
  if (methods) return `{{<nil>} ${address(type)}}`;
  if (type === 'swarm.Version') return textOf(fields.get('Index'));
  const texts = [...fields.values()].map((value) => textOf(value, true));
  const [from, to] = embedded[type] ?? [0, 0];
  if (to > 0) texts.splice(from, to - from, `{${texts.slice(from, to).join(' ')}}`);
  return `{${texts.join(' ')}}`;
}
