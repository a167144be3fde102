import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  columnsFor,
  proposeLayouts,
  unusedColumns,
  type Layout,
} from '../../../../src/features/classroom/model/roster/layout.ts';
import { readSheets, rosterIn } from '../../../../src/features/classroom/model/roster/read.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { RosterDraft } from '../../../../src/features/classroom/ui/state/roster-draft.ts';
import { classIn } from './people-class.ts';
import { withFormat, workbook } from './workbook.ts';

const row = (cells: string, attributes = ''): string =>
  `<row ${attributes}>${cells
    .split(',')
    .map((text) => `<c t="inlineStr"><is><t>${text}</t></is></c>`)
    .join('')}</row>`;

async function peopleIn(bytes: Uint8Array, change: Partial<Layout> = {}): Promise<object[]> {
  const sheets = await readSheets(bytes);
  const layouts = proposeLayouts(sheets).map((layout) => ({ ...layout, ...change }));
  return rosterIn(sheets, layouts).people.map(({ name, identity }) => ({ name, ...identity }));
}

test.each([
  ['Ann,Lee\nBen,Cho', { first: 0, last: 1 }],
  ['Wer,Wo,Kennung\nAnn Lee,Bonn,007\nBen Cho,Ulm,008', { name: 0 }],
])('asks which column has the names in %j, and follows the answer', async (text, columns) => {
  const draft = new RosterDraft((await classIn(openSqlite(':memory:'))).ask);
  await draft.open(new Blob([text]));
  expect([draft.question, draft.preview.value, draft.failure.value]).toEqual(['whichColumn', undefined, undefined]);
  await draft.setLayout(0, { ...draft.source.value!.layouts[0]!, columns });
  expect(draft.preview.value?.outcomes.map(({ name }) => name)).toEqual(['Ann Lee', 'Ben Cho']);
});

test('a wrong column can be corrected after its error, and a slow preview never replaces a newer one', async () => {
  const draft = new RosterDraft((await classIn(openSqlite(':memory:'))).ask);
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

test('every column with text is either imported or named as unused', async () => {
  const headings = ['Name', 'First name', 'Surname', 'Email', 'Home mail', 'Staff ID', 'Phone', '부서명', '비고', ''];
  await fc.assert(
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

test('every sheet is offered, and several can be imported with their names as sections', async () => {
  const bytes = workbook({
    Notes: row('Spring term'),
    'A &amp; B': row('Name,ID') + row('Ann,001'),
    Empty: '',
    C: row('학번,이름') + row('002,김지우') + row('001,Ann'),
  });
  const sheets = await readSheets(bytes);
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

test('a merged section reaches everyone in it, and hidden rows are imported only on request', async () => {
  const rows = row('Section,Name') + row('A,Ann') + row(',Dropped', 'r="3" hidden="1"') + row(',Ben') + row(',Cho');
  const bytes = workbook({ Roster: rows }, { merges: '<mergeCells><mergeCell ref="A2:A4"/></mergeCells>' });
  expect(await peopleIn(bytes)).toEqual([
    { name: 'Ann', section: 'A' },
    { name: 'Ben', section: 'A' },
    { name: 'Cho' },
  ]);
  expect((await peopleIn(bytes, { includesHiddenRows: true }))[1]).toEqual({ name: 'Dropped', section: 'A' });
});

test('text beyond the limits is refused instead of dropped', async () => {
  await expect(peopleIn(workbook({ Roster: row('Name') + row('Ben', 'r="20000"') }))).rejects.toThrow('tooLarge');
});

test.each([
  ['windows-1252', 'Name\nM\xfcller\nSch\xe4fer\nK\xf6hler\nJ\xfcrgen', ['Müller', 'Schäfer', 'Köhler', 'Jürgen']],
  ['euc-kr', 'Name\nAnn Lee\n\xc0\xcc \xbc\xd6', ['Ann Lee', '이 솔']],
  ['windows-1250', 'Name\n\xa3ukasz', ['Łukasz']],
] as const)('a roster in %s is read only once the teacher has said so', async (encoding, bytes, names) => {
  const draft = new RosterDraft((await classIn(openSqlite(':memory:'))).ask);
  await draft.open(new Blob([Buffer.from(bytes, 'latin1')]));
  expect([draft.question, draft.preview.value]).toEqual(['whichEncoding', undefined]);
  await draft.open(draft.legacy.value!.file, encoding);
  expect(draft.preview.value?.people.map(({ name }) => name)).toEqual(names);
});

async function idIn(code: string, value: number): Promise<unknown> {
  const rows = row('Name,ID') + row('Ann').replace('</row>', `<c s="1"><v>${value}</v></c></row>`);
  return ((await peopleIn(workbook({ Roster: rows }, { styles: withFormat(code) })))[0] as { studentId?: string })
    .studentId;
}

test.each([
  ['General', 202612345678, '202612345678'],
  ['"S"0000000', 123, 'S0000123'],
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
])('the number format %s shows %d as %s', (code, value, text) => expect(idIn(code, value)).resolves.toBe(text));

test('no format loses a digit unnoticed', async () => {
  const code = fc.string({ unit: fc.constantFrom(...'0#?,.;-"\\_*@[]<=S '.split('')) });
  await fc.assert(
    fc.property(fc.integer({ min: 1 }), code, async (value, format) => {
      // A number that is too large for its date format is refused.
      const shown = await idIn(format, value).catch(String);
      expect(shown).toMatch(new RegExp(`${[...String(value)].join('.*')}|rounded.*####`));
    }),
    { seed: 7, numRuns: 100 },
  );
});
