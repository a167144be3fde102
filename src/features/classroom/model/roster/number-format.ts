/* Applies a workbook's number formats (ECMA-376 part 1, 18.8.31), as far as people use them to write IDs. */

/** A literal, something in brackets, padding, the word General, or any single character. */
const token = /"[^"]*"|\\.|\[[^\]]*\]|[_*].|general|./gisu;

function sectionsOf(code: string): string[][] {
  const sections: string[][] = [[]];
  for (const each of code.match(token) ?? [])
    if (each === ';') sections.push([]);
    else sections.at(-1)!.push(each);
  return sections;
}

/** Colors, conditions and padding have no text. `[$S-409]` has its currency sign. */
function literal(part: string): string {
  if (part.startsWith('"')) return part.slice(1, -1);
  if (part.startsWith('\\')) return part.slice(1);
  if (part.startsWith('[')) return /^\[\$([^\]-]*)/.exec(part)?.[1] ?? '';
  return /^[_*]/.test(part) ? '' : part;
}

/** Whether a section's condition, such as `[<=9999999]`, holds. Undefined if it has none. */
function meets(section: readonly string[], value: number): boolean | undefined {
  const [, operator, limit] = section.map((part) => /^\[([<>=]+)(-?[\d.]+)\]$/.exec(part)).find(Boolean) ?? [];
  return operator?.includes(value < Number(limit) ? '<' : value > Number(limit) ? '>' : '=');
}

const isDigit = (part: string): boolean => /^[0#?]$/.test(part);
const isWholeValue = (part: string): boolean => /^(general|@)$/i.test(part);

/**
 * A whole number as the spreadsheet shows it, such as "S0000123" for 123 in the format `"S"0000000`. Thousands separators
 * and decimals are left out, since they're no part of an ID. Dates, percentages and the like stay plain numbers.
 */
export function formatWholeNumber(value: number, code = ''): string {
  const digits = String(value);
  const section = sectionsOf(code).find((each) => meets(each, value) ?? true) ?? [];
  if (value < 0 || section.some((part) => /^[ymdhse%]$/i.test(part))) return digits;
  if (section.some(isWholeValue)) return section.map((part) => (isWholeValue(part) ? digits : literal(part))).join('');
  const point = section.includes('.') ? section.indexOf('.') : section.length;
  const parts = section.filter((part, i) => part !== ',' && i !== point && !(i > point && isDigit(part)));
  const first = parts.findIndex(isDigit);
  if (first < 0) return digits;
  // Digits fill the placeholders from the right, and the first placeholder takes all that are left.
  let left = digits;
  return parts.reduceRight((text, part, i) => {
    if (!isDigit(part)) return literal(part) + text;
    const taken = i === first ? left : left.slice(-1);
    left = left.slice(0, left.length - taken.length);
    return (taken || (part === '0' ? '0' : '')) + text;
  }, '');
}

/** A text as the spreadsheet shows it, such as "S123" in the format `"S"@`. */
export function formatText(text: string, code = ''): string {
  const section = text === '' ? undefined : sectionsOf(code).find((each) => each.includes('@'));
  return section?.map((part) => (part === '@' ? text : literal(part))).join('') ?? text;
}
