import fc from 'fast-check';
import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import {
  columnsFor,
  proposeLayouts,
  unusedColumns,
  type Layout,
} from '../../../../src/features/classroom/model/roster/layout.ts';
import { formatText, formatWholeNumber } from '../../../../src/features/classroom/model/roster/number-format.ts';
import { readSheets, rosterIn } from '../../../../src/features/classroom/model/roster/read.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { RosterDraft } from '../../../../src/features/classroom/ui/state/roster-draft.ts';
import { classIn } from './people-class.ts';

const row = (cells: string, attributes = ''): string =>
  `<row ${attributes}>${cells
    .split(',')
    .map((text) => `<c t="inlineStr"><is><t>${text}</t></is></c>`)
    .join('')}</row>`;

function workbook(sheets: Record<string, string>, styles = ''): Uint8Array {
  const names = Object.keys(sheets);
  const parts = {
    'workbook.xml': names.map((name, i) => `<sheet name="${name}" r:id="s${i}"/>`).join(''),
    '_rels/workbook.xml.rels': names.map((_, i) => `<Relationship Id="s${i}" Target="${i}.xml"/>`).join(''),
    'styles.xml': styles,
    ...Object.fromEntries(names.map((name, i) => [`${i}.xml`, sheets[name]!])),
  };
  return zipSync(Object.fromEntries(Object.entries(parts).map(([name, xml]) => [`xl/${name}`, strToU8(xml)])));
}

function peopleIn(bytes: Uint8Array, change: Partial<Layout> = {}): object[] {
  const sheets = readSheets(bytes);
  const layouts = proposeLayouts(sheets).map((layout) => ({ ...layout, ...change }));
  return rosterIn(sheets, layouts).people.map(({ name, identity }) => ({ name, ...identity }));
}

test.each([
  ['Ann,Lee\nBen,Cho', { first: 0, last: 1 }],
  ['Wer,Wo,Kennung\nAnn Lee,Bonn,007\nBen Cho,Ulm,008', { name: 0 }],
])('asks which column has the names in %j, and follows the answer', async (text, columns) => {
  const draft = new RosterDraft((await classIn(await openSqlite(':memory:'))).ask);
  await draft.open(new Blob([text]));
  expect([draft.question, draft.preview.value, draft.failure.value]).toEqual(['whichColumn', undefined, undefined]);
  await draft.setLayout(0, { ...draft.source.value!.layouts[0]!, columns });
  expect(draft.preview.value?.outcomes.map(({ name }) => name)).toEqual(['Ann Lee', 'Ben Cho']);
});

test('a wrong column can be corrected after its error, and a slow preview never replaces a newer one', async () => {
  const draft = new RosterDraft((await classIn(await openSqlite(':memory:'))).ask);
  await draft.open(new Blob(['Name,Mail,Nickname\nAnn,Room 3,Annie']));
  expect(draft.failure.value).toMatchObject({ fault: 'badEmail' });
  const layout = draft.source.value!.layouts[0]!;
  await Promise.all([0, 2].map((name) => draft.setLayout(0, { ...layout, columns: { name } })));
  expect([draft.failure.value, draft.preview.value?.people]).toEqual([undefined, [{ name: 'Annie', identity: {} }]]);
  const outdated = draft.setLayout(0, { ...layout, columns: { name: 0 } });
  draft.clear();
  await outdated;
  expect(draft.preview.value).toBeUndefined();
});

test('every column with text is either imported or named as unused', () => {
  const headings = ['Name', 'First name', 'Surname', 'Email', 'Home mail', 'Staff ID', 'Phone', '부서명', '비고', ''];
  fc.assert(
    fc.property(fc.shuffledSubarray(headings, { minLength: 1 }), (chosen) => {
      const cells = chosen.map((heading, i) => (/mail/.test(heading) ? `cell${i}@example.org` : `cell${i}x`));
      const sheet = { name: '', rows: [chosen, cells] };
      const proposed = columnsFor(sheet, 0);
      fc.pre(['name', 'first', 'last'].some((field) => field in proposed.columns));
      const layout = { ...proposed, isIncluded: true };
      const imported = JSON.stringify(rosterIn([sheet], [layout]).people);
      const unused = unusedColumns(sheet, layout).map(({ sample }) => sample);
      expect(cells.filter((cell) => !imported.includes(cell))).toEqual(unused);
    }),
    { seed: 7 },
  );
});

test('every sheet is offered, and several can be imported with their names as sections', () => {
  const bytes = workbook({
    Notes: row('Spring term'),
    'A &amp; B': row('Name,ID') + row('Ann,001'),
    Empty: '',
    C: row('학번,이름') + row('002,김지우') + row('001,Ann'),
  });
  const sheets = readSheets(bytes);
  const layouts = proposeLayouts(sheets);
  expect(sheets.map(({ name }, i) => [name, layouts[i]!.isIncluded])).toEqual([
    ['Notes', false],
    ['A & B', true],
    ['C', false],
  ]);
  expect(
    rosterIn(
      sheets,
      layouts.map((layout, i) => ({ ...layout, isIncluded: i > 0, isSection: true })),
    ),
  ).toEqual({
    people: [
      { name: 'Ann', identity: { studentId: '001', section: 'A & B' } },
      { name: '김지우', identity: { studentId: '002', section: 'C' } },
    ],
    skipped: [{ sheet: 'C', row: 3, text: 'Ann' }],
  });
});

test('a merged section reaches everyone in it, and hidden rows are imported only on request', () => {
  const rows = row('Section,Name') + row('A,Ann') + row(',Dropped', 'hidden="1"') + row(',Ben') + row(',Cho');
  const bytes = workbook({ Roster: `${rows}<mergeCells><mergeCell ref="A2:A4"/></mergeCells>` });
  expect(peopleIn(bytes)).toEqual([{ name: 'Ann', section: 'A' }, { name: 'Ben', section: 'A' }, { name: 'Cho' }]);
  expect(peopleIn(bytes, { includesHiddenRows: true })[1]).toEqual({ name: 'Dropped', section: 'A' });
});

test('an ID is read as the workbook shows it, and text beyond the limits is refused instead of dropped', () => {
  const styles =
    '<numFmt numFmtId="164" formatCode="&quot;S&quot;0000000"/><cellXfs><xf/><xf numFmtId="164"/></cellXfs>';
  const rows = row('Name,ID') + row('Ann').replace('</row>', '<c s="1"><v>123</v></c></row>');
  expect(peopleIn(workbook({ Roster: rows }, styles))).toEqual([{ name: 'Ann', studentId: 'S0000123' }]);
  expect(() => peopleIn(workbook({ Roster: rows + row('Ben', 'r="20000"') }))).toThrow('tooLarge');
});

test.each([
  ['General', 123, '123'],
  ['00000000_ ', 123, '00000123'],
  ['0000\\-0000', 20260001, '2026-0001'],
  ['000-000', 1234567, '1234-567'],
  ['\\S00000;[Red]\\-0', 42, 'S00042'],
  ['"A;"General', 7, 'A;7'],
  ['[<=999]000;00\\-000', 1234, '01-234'],
  ['[$-412]0000"번"', 12, '0012번'],
  ['#,##0.00', 20260001, '20260001'],
  ['_-* #,##0_-;\\-* #,##0_-;_-* "-"_-;_-@_-', 1234, '1234'],
  ['yyyy\\-mm\\-dd', 46000, '46000'],
  ['0.00E+00', 20260001, '20260001'],
])('the number format %s shows %d as %s', (code, value, text) => expect(formatWholeNumber(value, code)).toBe(text));

test('no format loses a digit or a text', () => {
  const code = fc.string({ unit: fc.constantFrom(...'0#?,.;-"\\_*@[]<=S '.split('')) });
  fc.assert(
    fc.property(fc.integer({ min: 1 }), code, (value, format) => {
      expect(formatWholeNumber(value, format)).toMatch(new RegExp([...String(value)].join('.*')));
      expect(formatText('Ann', format)).toContain('Ann');
    }),
    { seed: 7, numRuns: 500 },
  );
});
