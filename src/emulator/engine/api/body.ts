import { ApiError } from '../../api/index.ts';
import { fieldsOf, type Field } from '../../api/structs.ts';
import type { Call } from './call.ts';

type Plain = Record<string, unknown>;
const isPlain = (value: unknown): value is Plain =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const scalars: Readonly<Record<string, string>> = {
  '': 'string',
  b: 'bool',
  n: 'int64',
  u: 'uint64',
  w: 'uint32',
  i: 'int',
  f: 'float32',
  d: 'time.Duration',
};

/**
 * A request's body as the daemon's decoder reads it into a Go struct: keys match in any case, unknown keys and nulls
 * are dropped, and maps are sorted by key. Throws ApiError 400 with the decoder's message (encoding/json of Go 1.24)
 * for the first value that does not fit.
 *
 * @param type the struct, as src/emulator/api/structs.ts names it
 */
export function objectBody<T>({ body }: Pick<Call, 'body'>, type: string): T {
  if (body === undefined || body === null || body === '')
    throw new ApiError(400, 'invalid JSON: got EOF while reading request body');
  if (!isPlain(body))
    throw new ApiError(400, `invalid JSON: json: cannot unmarshal ${kindOf(body)} into Go value of type ${type}`);
  return struct(body, type, { root: type.split('.').at(-1) ?? '', path: [] }) as T;
}

/** The decoder's position in the body. */
interface At {
  readonly root: string;
  readonly path: readonly string[];
}

const kindOf = (value: unknown): string =>
  Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;

const mismatch = ({ root, path }: At, kind: string, type: string): ApiError =>
  new ApiError(
    400,
    `invalid JSON: json: cannot unmarshal ${kind} into Go struct field ${[root, ...path].join('.')} of type ${type}`,
  );

function struct(value: Plain, type: string, at: At): Plain {
  const fields = fieldsOf(type);
  const given: Plain = {};
  for (const [key, each] of Object.entries(value)) {
    const field = fieldNamed(fields, key);
    if (!field || field.key === '__proto__' || each === null || each === undefined) continue;
    given[field.key] = decode(each, field.type, { root: at.root, path: [...at.path, field.key] });
  }
  // Later output has the order of the struct.
  const out: Plain = {};
  for (const { key, type: of, mark } of fields)
    if (Object.hasOwn(given, key)) out[key] = given[key];
    else if (mark !== '') out[key] = zero(of);
  return Object.assign(out, given);
}

/** Undefined for a key that the decoder drops. */
function fieldNamed(fields: readonly Field[], key: string): Pick<Field, 'key' | 'type'> | undefined {
  return (
    fields.find((field) => field.key === key) ??
    fields.find((field) => field.key.toLowerCase() === key.toLowerCase()) ??
    (fields.some((field) => field.key === '...') && key !== '' ? { key, type: 'any' } : undefined)
  );
}

function decode(value: unknown, type: string, at: At): unknown {
  if (type.startsWith('*')) return decode(value, type.slice(1), at);
  if (type === 'any') return value;
  if (type === 'words') return typeof value === 'string' ? [value] : decode(value, '[]', at);
  if (type === 'bytes') return base64(value, at);
  if (type.startsWith('[]')) {
    if (!Array.isArray(value)) throw mismatch(at, kindOf(value), goName(type));
    return value.map((each: unknown) => decode(each ?? zero(type.slice(2)), type.slice(2), at));
  }
  if (type.startsWith('map')) {
    if (!isPlain(value)) throw mismatch(at, kindOf(value), goName(type));
    const of = type.slice(4);
    return sortedMap(
      Object.fromEntries(Object.entries(value).map(([key, each]) => [key, decode(each ?? zero(of), of, at)])),
    );
  }
  const scalar = scalars[type];
  if (scalar === undefined) {
    if (!isPlain(value)) throw mismatch(at, kindOf(value), type);
    return struct(value, type, at);
  }
  const wanted = scalar === 'string' ? 'string' : scalar === 'bool' ? 'boolean' : 'number';
  if (typeof value !== wanted) throw mismatch(at, kindOf(value), scalar);
  if (typeof value === 'number' && type !== 'f' && !fits(value, type)) throw mismatch(at, `number ${value}`, scalar);
  return value;
}

/**
 * Whether a whole number is within the type's range. Large limits are approximate, because JavaScript cannot represent
 * them exactly.
 */
function fits(value: number, type: string): boolean {
  const most = type === 'w' ? 2 ** 32 - 1 : type === 'u' ? 2 ** 64 : 2 ** 63;
  return Number.isInteger(value) && value <= most && value >= (type === 'u' || type === 'w' ? 0 : -(2 ** 63));
}

/** The zero value of a type. */
const zero = (type: string): unknown => {
  if (type === '' || type === 'b') return type === '' ? '' : false;
  if (type === 'any' || type.startsWith('*')) return null;
  if (type.startsWith('[]')) return [];
  return type in scalars
    ? 0
    : type.includes('.') && !type.startsWith('map')
      ? struct({}, type, { root: '', path: [] })
      : {};
};

function goName(type: string): string {
  if (type.startsWith('[]')) return `[]${goName(type.slice(2))}`;
  if (type.startsWith('map')) return `map[string]${goName(type.slice(4))}`;
  return type === 'any' ? 'interface {}' : (scalars[type] ?? type);
}

function base64(value: unknown, at: At): string {
  if (typeof value !== 'string') throw mismatch(at, kindOf(value), '[]uint8');
  const plain = value.replace(/[\r\n]/g, '');
  // A repeated group in a regular expression would overflow the stack on megabytes.
  const digits = plain.search(/[^A-Za-z0-9+/]|$/);
  const whole = digits - (digits % 4);
  const wrong = whole + (/^(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)/.test(plain.slice(whole)) ? 4 : 0);
  if (wrong === plain.length) return plain;
  const bad = plain.slice(wrong).search(/[^A-Za-z0-9+/]/);
  throw new ApiError(
    400,
    `invalid JSON: illegal base64 data at input byte ${wrong + (bad < 0 ? plain.length - wrong : bad)}`,
  );
}

/** A map in the order of its keys. */
export const sortedMap = <T>(map: Readonly<Record<string, T>>): Record<string, T> =>
  Object.fromEntries(Object.entries(map).sort(([a], [b]) => (a < b ? -1 : 1)));
