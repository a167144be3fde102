import * as fc from 'fast-check';
import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { RosterError } from '../../../../src/features/classroom/model/roster/error.ts';
import { matchPeople } from '../../../../src/features/classroom/model/roster/match.ts';
import { readSheets, rosterIn } from '../../../../src/features/classroom/model/roster/read.ts';
import { proposeLayouts } from '../../../../src/features/classroom/model/roster/layout.ts';
import { EncodingError } from '../../../../src/text/text-file.ts';
import { withFormat, workbook as makeWorkbook } from './workbook.ts';

async function readRoster(bytes: Uint8Array) {
  const sheets = await readSheets(bytes);
  return rosterIn(sheets, proposeLayouts(sheets));
}

const read = async (source: string | Uint8Array) =>
  (await readRoster(typeof source === 'string' ? strToU8(source) : source)).people.map(({ name, identity }) => ({
    name,
    ...identity,
  }));

const workbook = makeWorkbook(
  {
    Hidden: '<row><c t="s"><v>0</v></c></row>',
    New: `<row r="3"><c r="A3"/><c r="B3" t="s"><v>0</v></c><c r="D3" t="inlineStr"><is><t>학번</t></is></c></row>
    <row r="5"><c r="B5" t="s"><v>1</v></c><c r="D5" s="1"><v>1.23E2</v></c></row>`,
  },
  {
    styles: withFormat('00000'),
    strings:
      '<si><t>Name</t></si><si><r><t xml:space="preserve">Zo&#235; </t></r><r><t>O&apos;Neil</t></r><rPh><t>x</t></rPh></si>',
  },
);

test.each([
  [
    'Canvas’s gradebook',
    'Student,ID,SIS User ID,SIS Login ID,Section,Quiz (1)\n,,,,,Manual Posting\n    Points Possible,,,,,10\n"Lee, Ann",41,007,alee,A,9\n"Student, Test",42,,3fa,A,',
    [{ name: 'Lee, Ann', canvasId: '41', studentId: '007', login: 'alee', section: 'A' }],
  ],
  [
    'Moodle’s gradebook',
    '"First name","Last name","ID number",Institution,"Email address","Course total (Real)"\nAnn,Lee,007,,a@example.org,-',
    [{ name: 'Ann Lee', studentId: '007', email: 'a@example.org' }],
  ],
  ['Korean names in two columns', '성,이름,학번\n계,지우,="01"\n합계,,1', [{ name: '계지우', studentId: '01' }]],
  ['a space before a quoted name', 'ID, Name\n007, "Lee, Ann"', [{ name: 'Lee, Ann', studentId: '007' }]],
  ['a nickname in quotes', 'Name,ID\nBen "B" Cho,007', [{ name: 'Ben "B" Cho', studentId: '007' }]],
  ['a column of names', 'Name\nLee, Ann\nLee, Ann', [{ name: 'Lee, Ann' }, { name: 'Lee, Ann' }]],
  [
    'numbered rows without headings',
    'Spring term\n1\t007\tAnn\n2\t008\tBen\n3\t007\tAnn',
    [
      { name: 'Ann', studentId: '007' },
      { name: 'Ben', studentId: '008' },
    ],
  ],
  ...[
    'Name,Work Email,Staff ID\nAnn,a@example.org,007',
    '사원번호,성명,회사 이메일\n007,Ann,a@example.org',
    '학번,성명,전자우편주소\n007,Ann,a@example.org',
    'Employee Number,Employee Name,Work Email\n007,Ann,a@example.org',
    'Timestamp,Email Address,What is your name?,Student number\n2027-03-02,a@example.org,Ann,007',
    'Registration no.,Preferred name,Campus e-mail,Manager e-mail,Phone\n007,Ann,a@example.org,m@example.org,555-0100',
  ].map((text): [string, string, object[]] => [
    text.split('\n')[0]!,
    text,
    [{ name: 'Ann', studentId: '007', email: 'a@example.org' }],
  ]),
  ...['20 260 001', '"20,260,001.00"', '2.0260001E+07', '２０２６０００１'].map((id): [string, string, object[]] => [
    `the ID ${id}`,
    `Name,ID\nAnn,${id}`,
    [{ name: 'Ann', studentId: '20260001' }],
  ]),
  ['a workbook', workbook, [{ name: "Zoë O'Neil", studentId: '00123' }]],
])('reads %s', (_, source, people) => expect(read(source)).resolves.toEqual(people));

test.each([
  ['format', zipSync({ 'content.xml': strToU8('') })],
  ['format', Buffer.from('d0cf11e0a1b11ae100000000', 'hex')],
  ['damaged', workbook.slice(0, -40)],
  ['noNames', ''],
  ['garbled {"row":2', 'Name\n???'],
  ['quote {"row":2', 'Name,ID\n"Ann,1\nBen,2'],
  ['extraCells {"row":2', 'Name,ID\nLee, Ann,1'],
  ['noName {"row":3', 'Name,ID\nAnn,1\n,2'],
  ['badEmail {"row":2', 'Name,Email\nAnn,ann'],
  ['rounded {"row":2', 'Name,ID\nAnn,2.02E+11'],
  ['sameId {"row":3', 'Name,ID\nAnn,1\nBen,1'],
  ['tooLong {"row":1', 'a'.repeat(61)],
  ['tooMany', Array.from({ length: 501 }, (_, i) => `Person ${i}`).join('\n')],
])('refuses a roster with the fault %s', (fault, source) => expect(read(source)).rejects.toThrow(fault));

test('a roster has the same people however it’s saved, and each matches only themselves', async () => {
  const saving = fc.record({
    names: fc.array(fc.constantFrom('김지우', 'Lee, Ann', 'Ben "B" Cho', 'José; Müller', "O'Neil"), { minLength: 1 }),
    headings: fc.constantFrom(['Name', 'Student ID', 'E-mail'], ['성 명', '학번', '이메일']),
    order: fc.shuffledSubarray([0, 1, 2], { minLength: 3 }),
    above: fc.subarray([['Students'], ['Spring, 2027'], []]),
    below: fc.subarray([[], ['Total', '3'], ['총 3명']]),
    delimiter: fc.constantFrom(',', ';', '\t'),
    newline: fc.constantFrom('\n', '\r\n', '\r'),
    encoding: fc.constantFrom('utf8', 'utf16le'),
  });
  await fc.assert(
    fc.property(saving, async ({ names, headings, order, above, below, delimiter, newline, encoding }) => {
      const people = names.map((name, i) => ({ name, identity: { studentId: `00${i}`, email: `${i}@example.org` } }));
      const table = [headings, ...people.map(({ name, identity }) => [name, identity.studentId, identity.email])];
      const quote = (cell: string) =>
        cell.includes(delimiter) || cell.includes('"') ? `"${cell.replaceAll('"', '""')}"` : cell;
      const rows = [...above, ...table.map((row) => order.map((i) => row[i]!)), ...below];
      const text = rows.map((row) => row.map(quote).join(delimiter)).join(newline);
      const found = (await readRoster(Buffer.from(`\ufeff${text}`, encoding))).people;
      expect(found).toEqual(people);
      expect(matchPeople(found, people.toReversed())).toEqual(people);
    }),
    { seed: 7, numRuns: 200 },
  );
});

test('a damaged workbook is either read or refused with a reason', async () => {
  const isHandled = async (at: number, byte: number): Promise<boolean> => {
    try {
      return (await read(workbook.with(at, byte))).length > 0;
    } catch (error) {
      return error instanceof RosterError || error instanceof EncodingError;
    }
  };
  await expect(
    fc.assert(fc.property(fc.nat(workbook.length - 1), fc.nat(255), isHandled), { seed: 7 }),
  ).resolves.toBeUndefined();
});
