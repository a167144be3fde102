import { strFromU8, unzipSync, type Unzipped } from 'fflate';
import { maxRosterBytes, RosterError } from './error.ts';
import { formatText, formatWholeNumber } from './number-format.ts';
import { widthOf, type Rows, type Sheet } from './sheet.ts';

/* Reads the text of an Excel workbook's cells. None of the elements that this needs can contain itself. */

interface Element {
  readonly attribute: (name: string) => string | undefined;
  readonly content: string;
}

/** A sheet with text beyond these is too large to be a roster. */
const limits = { rows: 10_000, columns: 500 };

const elements = (xml: string | undefined, tag: string): Element[] =>
  Array.from(
    (xml ?? '').matchAll(new RegExp(`<((?:\\w+:)?${tag})(\\s[^>]*?)?(?:/>|>(.*?)</\\1>)`, 'gs')),
    ([, , attributes = '', content = '']) => ({
      content,
      attribute: (name) => new RegExp(`[\\s:]${name}=(["'])(.*?)\\1`).exec(attributes)?.[2],
    }),
  );

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

const unescaped = (text: string): string =>
  text.replaceAll(
    /&(\w+);|&#(x[\da-f]{1,5}|\d{1,6});|_(x[\da-f]{4})_/gi,
    (whole, name?: string, code?: string, unit?: string) =>
      name ? (entities[name] ?? whole) : String.fromCodePoint(Number(`0${code ?? unit}`)),
  );

/** A string may come in several runs, followed by its pronunciation. */
const stringIn = (xml: string): string =>
  unescaped(
    elements(xml.replace(/<(\w+:)?rPh\b.*/s, ''), 't')
      .map(({ content }) => content)
      .join(''),
  );

function unpack(bytes: Uint8Array): Unzipped {
  try {
    return unzipSync(bytes, {
      filter: ({ name, originalSize }) => {
        const isWanted = /^xl\/.*\.(xml|rels)$/.test(name);
        if (isWanted && originalSize > maxRosterBytes) throw new RosterError('tooLarge');
        return isWanted;
      },
    });
  } catch (error) {
    throw error instanceof RosterError ? error : new RosterError('damaged');
  }
}

/** The number format of each style. None of the built-in formats changes how an ID reads. */
function formatsIn(styles: string | undefined): (string | undefined)[] {
  // Conditional formats come later in the file, and may use the same IDs.
  const codes = new Map(
    elements(styles, 'numFmt')
      .reverse()
      .map(({ attribute }) => [attribute('numFmtId'), unescaped(attribute('formatCode') ?? '')]),
  );
  return elements(elements(styles, 'cellXfs')[0]?.content, 'xf').map(({ attribute }) =>
    codes.get(attribute('numFmtId')),
  );
}

/** The column of a reference such as "B7", from 0. */
const columnOf = (reference = ''): number | undefined =>
  reference.match(/[A-Z]/g)?.reduce((sum, letter) => 26 * (sum + 1) + letter.charCodeAt(0) - 65, -1);

const rowOf = (reference = ''): number => Number(reference.replaceAll(/\D/g, '')) - 1;

/** Only the top left cell of a merged range has its text. */
function unmerge(rows: Rows, sheet: string | undefined): Rows {
  const copy = rows.map((cells) => [...cells]);
  for (const { attribute } of elements(sheet, 'mergeCell')) {
    const [from, to] = (attribute('ref') ?? '').split(':');
    const [top, column] = [rowOf(from), columnOf(from) ?? -1];
    const text = rows[top]?.[column];
    if (text) for (const cells of copy.slice(top, rowOf(to) + 1)) cells[column] = text;
  }
  return copy;
}

function cellsIn(sheet: string | undefined, textOf: (cell: Element) => string): Omit<Sheet, 'name'> {
  const found: string[][] = [];
  const hiddenRows = new Set<number>();
  let at = -1;
  for (const row of elements(sheet, 'row')) {
    at = Number(row.attribute('r') ?? at + 2) - 1;
    if (/^(1|true)$/.test(row.attribute('hidden') ?? '')) hiddenRows.add(at);
    let column = -1;
    for (const cell of elements(row.content, 'c')) {
      column = columnOf(cell.attribute('r')) ?? column + 1;
      const text = textOf(cell);
      if (text === '') continue;
      if (at >= limits.rows || column >= limits.columns) throw new RosterError('tooLarge');
      (found[at] ??= [])[column] = text;
    }
  }
  const width = widthOf(found);
  const rows = Array.from(found, (cells?: string[]) => Array.from({ length: width }, (_, i) => cells?.[i] ?? ''));
  return { rows, hiddenRows, unmerged: unmerge(rows, sheet) };
}

/**
 * All sheets, starting with the one that was open when the file was saved.
 * @throws RosterError
 */
export function workbookSheets(bytes: Uint8Array): Sheet[] {
  const files = unpack(bytes);
  const part = (name: string): string | undefined => {
    const file = files[`xl/${name.replace(/^\/xl\//, '')}`];
    return file && strFromU8(file);
  };
  const workbook = part('workbook.xml');
  if (workbook === undefined) throw new RosterError('format');
  const strings = elements(part('sharedStrings.xml'), 'si').map(({ content }) => stringIn(content));
  const formats = formatsIn(part('styles.xml'));
  const textOf = ({ attribute, content }: Element): string => {
    const [type = 'n', value = ''] = [attribute('t'), elements(content, 'v')[0]?.content];
    const format = formats[Number(attribute('s') ?? 0)];
    if (type === 'inlineStr') return formatText(stringIn(content), format);
    if (value === '' || type === 'e') return '';
    if (type === 's') return formatText(strings[Number(value)] ?? '', format);
    if (type !== 'n' || !Number.isSafeInteger(Number(value))) return unescaped(value);
    return formatWholeNumber(Number(value), format);
  };
  const targets = new Map(
    elements(part('_rels/workbook.xml.rels'), 'Relationship').map(({ attribute }) => [
      attribute('Id'),
      attribute('Target'),
    ]),
  );
  const sheets = elements(workbook, 'sheet');
  const active = sheets.splice(Number(elements(workbook, 'workbookView')[0]?.attribute('activeTab') ?? 0), 1);
  return [...active, ...sheets].map(({ attribute }) => ({
    name: unescaped(attribute('name') ?? ''),
    isHidden: (attribute('state') ?? 'visible') !== 'visible',
    ...cellsIn(part(targets.get(attribute('id')) ?? ''), textOf),
  }));
}
