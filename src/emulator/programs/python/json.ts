import { Dict, Float, itemsOf, numberOf, raise, textOf, Tuple, typeName, type Value } from './values.ts';

const text = (value: string): string =>
  JSON.stringify(value).replace(/[\u007f-\uffff]/g, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** `json.dumps`: with blanks after commas and colons, unless `marks` has other separators. */
export function dumps(value: Value, indent = 0, marks: readonly [string, string] = [', ', ': '], lead = ''): string {
  if (value === null) return 'null';
  if (typeof value === 'boolean') return String(value);
  const n = numberOf(value);
  if (n !== undefined) return textOf(value);
  if (typeof value === 'string') return text(value);
  const inner = `${lead}${' '.repeat(indent)}`;
  const wrap = (open: string, parts: readonly string[], close: string): string =>
    parts.length === 0
      ? open + close
      : indent > 0
        ? `${open}\n${parts.map((part) => inner + part).join(',\n')}\n${lead}${close}`
        : open + parts.join(marks[0]) + close;
  const each = (item: Value): string => dumps(item, indent, marks, inner);
  if (value instanceof Dict && !value.isSet)
    return wrap(
      '{',
      [...value.entries.values()].map(([key, item]) => text(textOf(key)) + marks[1] + each(item)),
      '}',
    );
  if (Array.isArray(value) || value instanceof Tuple) return wrap('[', itemsOf(value).map(each), ']');
  return raise('TypeError', `Object of type ${typeName(value)} is not JSON serializable`);
}

const read = (value: unknown): Value => {
  if (Array.isArray(value)) return value.map(read);
  if (typeof value === 'object' && value !== null)
    return new Dict(Object.entries(value).map(([key, item]): [Value, Value] => [key, read(item)]));
  return typeof value === 'number' && !Number.isInteger(value) ? new Float(value) : (value as Value);
};

export function loads(source: string): Value {
  try {
    return read(JSON.parse(source));
  } catch {
    return raise('ValueError', 'Expecting value: line 1 column 1 (char 0)');
  }
}
