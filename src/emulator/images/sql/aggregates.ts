import { isNumeric, SqlError, type Cell, type Column, type Dialect } from './model.ts';
import { compare } from './rows.ts';

/* count(), sum(), avg(), min() and max(). Only floating-point columns are added up with rounding errors. */

export type Aggregate = (values: readonly Cell[]) => Cell;

const scaleOf = (value: Cell): number => String(value).split('.')[1]?.length ?? 0;

/** A decimal in units of 10^-scale. */
function scaled(value: Cell, scale: number): bigint {
  const [whole = '', fraction = ''] = String(value).split('.');
  return BigInt(whole + fraction.padEnd(scale, '0'));
}

function decimal(units: bigint, scale: number): string {
  const digits = String(units < 0 ? -units : units).padStart(scale + 1, '0');
  return `${units < 0 ? '-' : ''}${scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`}`;
}

/** The place and the value of a number's first digit in base 10,000. */
function leadingGroup(value: number): [weight: number, digit: number] {
  const [mantissa = '', exponent] = value.toExponential().split('e');
  const weight = Math.floor(Number(exponent) / 4);
  return [weight, Math.floor(Number(`${mantissa}e${Number(exponent) - 4 * weight}`))];
}

/** The decimal places of an average. PostgreSQL aims at 16 significant digits, which it estimates in groups of four. */
function placesOf(dialect: Dialect, sum: number, count: number, scale: number): number {
  if (dialect === 'mysql') return scale + 4;
  const [[sumWeight, sumFirst], [countWeight, countFirst]] = [leadingGroup(sum), leadingGroup(count)];
  const weight = sumWeight - countWeight - Number(sumFirst <= countFirst);
  return Math.max(16 - 4 * weight, scale);
}

function total(dialect: Dialect, { type }: Column, values: readonly Cell[], isAverage: boolean): Cell {
  if (/^(real|double|float)/.test(type) || values.some((value) => String(value).includes('e')))
    return values.reduce<number>((sum, value) => sum + Number(value), 0) / (isAverage ? values.length : 1);
  const scale = values.reduce<number>((most, value) => Math.max(most, scaleOf(value)), 0);
  const sum = values.reduce((units, value) => units + scaled(value, scale), 0n);
  if (!isAverage) return decimal(sum, scale);
  const places = placesOf(dialect, Math.abs(Number(decimal(sum, scale))), values.length, scale);
  const doubled = (2n * sum * 10n ** BigInt(places - scale)) / BigInt(values.length);
  return decimal((doubled + (sum < 0 ? -1n : 1n)) / 2n, places);
}

/** The function with a name, for the values of a column that aren't NULL. Throws SqlError if the type has none. */
export function aggregateOf(dialect: Dialect, name: string, column: Column): Aggregate {
  if (name === 'count') return (values) => values.length;
  const adds = name === 'sum' || name === 'avg';
  if (adds ? !isNumeric(column) : column.type === 'boolean') {
    // MySQL would convert the text to numbers.
    if (dialect === 'mysql' || column.type === 'interval') throw new SqlError('beyond', name);
    throw new SqlError('invalid', `function ${name}(${column.type.replace(/\(.*\)/, '')}) does not exist`);
  }
  const sign = name === 'min' ? -1 : 1;
  return (values) => {
    if (values.length === 0) return null;
    if (adds) return total(dialect, column, values, name === 'avg');
    return values.reduce((best, value) => (sign * compare(column, value, best) > 0 ? value : best));
  };
}
