import { Bytes, Float, numberOf, raise, shown, textOf, Tuple, Dict, type Value } from './values.ts';

const SPEC = /^(?:(.)?([<>=^]))?([-+ ])?#?(0)?(\d+)?([,_])?(?:\.(\d+))?([a-zA-Z%])?$/;

const grouped = (digits: string, mark: string | undefined): string =>
  mark === undefined ? digits : digits.replace(/^\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, mark));

/** Formats a value, as in `{:>8.2f}`. */
export function formatted(value: Value, format: string): string {
  if (format === '') return textOf(value);
  const [, fill = ' ', align, sign = '', zero, width = '0', mark, precision, type = ''] = SPEC.exec(format) ?? [];
  const n = numberOf(value);
  let text: string;
  if (n === undefined) text = textOf(value).slice(0, precision === undefined ? undefined : Number(precision));
  else {
    const size = Math.abs(n);
    const whole = typeof value === 'bigint' ? (value < 0 ? -value : value) : size;
    const bases: Readonly<Record<string, number>> = { x: 16, X: 16, o: 8, b: 2 };
    const digits = bases[type]
      ? whole.toString(bases[type])
      : type === '%'
        ? `${(size * 100).toFixed(Number(precision ?? 6))}%`
        : /[feg]/i.test(type) || precision !== undefined
          ? size.toFixed(Number(precision ?? 6))
          : shown(value instanceof Float ? new Float(size) : whole);
    const before = n < 0 ? '-' : sign === '-' ? '' : sign;
    text = before + grouped(type === 'X' ? digits.toUpperCase() : digits, mark);
    if (zero) text = before + text.slice(before.length).padStart(Number(width) - before.length, '0');
  }
  const room = Math.max(0, Number(width) - text.length);
  const side = align ?? (n === undefined ? '<' : '>');
  if (side === '^') return fill.repeat(Math.floor(room / 2)) + text + fill.repeat(Math.ceil(room / 2));
  return side === '<' ? text + fill.repeat(room) : fill.repeat(room) + text;
}

/** `'{} {name} {0[key]}'.format(…)`. */
export function filled(
  template: string,
  args: readonly Value[],
  named: Readonly<Record<string, Value | undefined>>,
): string {
  let n = 0;
  return template.replace(
    /\{\{|\}\}|\{([^{}:!]*)(?:!([rs]))?(?::([^{}]*))?\}/g,
    (whole: string, field?: string, conversion?: string, format?: string) => {
      if (field === undefined) return whole.charAt(0);
      const [, name = '', key] = /^([^[.]*)(?:\[(.*)\])?/.exec(field) ?? [];
      let value = name === '' ? args[n++] : /^\d+$/.test(name) ? args[Number(name)] : named[name];
      if (value === undefined)
        return name === '' || /^\d/.test(name)
          ? raise('IndexError', 'Replacement index 0 out of range for positional args tuple')
          : raise('KeyError', name);
      if (key !== undefined && value instanceof Dict) value = value.get(key) ?? null;
      return formatted(conversion === 'r' ? shown(value) : value, format ?? '');
    },
  );
}

/** `'%s is %d' % values`. */
export function percent(template: string, values: Value): string {
  const list = values instanceof Tuple ? [...values.items] : [values];
  return template.replace(
    /%(?:\((\w+)\))?([-0+ ]*)(\d*)(?:\.(\d+))?([sdrifxXe%])/g,
    (_, name: string | undefined, flags: string, width: string, precision: string | undefined, type: string) => {
      if (type === '%') return '%';
      const value = name !== undefined && values instanceof Dict ? values.get(name) : list.shift();
      if (value === undefined) return raise('TypeError', 'not enough arguments for format string');
      const side = flags.includes('-') ? '<' : '>';
      const digits = precision === undefined ? '' : `.${precision}`;
      if (type === 's' || type === 'r')
        return formatted(
          type === 'r' ? shown(value) : value instanceof Bytes ? shown(value) : textOf(value),
          `${side}${width}${digits}`,
        );
      const n = numberOf(value);
      if (n === undefined) return raise('TypeError', `%${type} format: a real number is required, not str`);
      const whole = type === 'd' || type === 'i';
      return formatted(
        whole ? Math.trunc(n) : value,
        `${side}${flags.includes('0') ? '0' : ''}${width}${digits}${whole ? '' : type}`,
      );
    },
  );
}
