import { expect, test } from 'vitest';
import {
  noDeadline,
  type Assignment,
  type GradebookRow,
} from '../../../../src/features/classroom/model/marks/assignments.ts';
import { entryOf, totalOf, totalSoFar } from '../../../../src/features/classroom/model/marks/entry.ts';
import {
  canvasCsv,
  countEmptyCells,
  lmsTable,
  moodleCsv,
  spreadsheetCsv,
} from '../../../../src/features/classroom/model/marks/gradebook-csv.ts';
import { statusText } from '../../../../src/features/classroom/ui/marks/mark-text.ts';
import { markWords } from '../../../../src/features/classroom/words/index.ts';

const assignments = ['a', 'b'].map((item): Assignment => ({
  item,
  title: { en: 'Stacks (2)', ko: '' },
  path: '',
  parts: ['x', 'y', 'z'],
  due: 5,
}));
const rows: GradebookRow[] = [
  {
    id: '1',
    name: 'Lee, Ann',
    identity: { studentId: '007', email: 'Ann@example.org', canvasId: '41', section: 'A' },
    marks: { a: { score: 3, late: 1 }, b: { score: 0 } },
  },
  { id: '2', name: '김지우', identity: { studentId: '008' }, marks: { b: { score: 1, isGrading: true } } },
  { id: '3', name: '=1+1', identity: {}, marks: { a: { score: 0, unconfirmed: 2 } } },
];
const linesOf = (csv: string): string[] => csv.trim().split('\r\n');

const options = { language: 'en', countsLateWork: true } as const;
const forCanvas = (...table: Parameters<typeof lmsTable>): string[] => linesOf(canvasCsv(lmsTable(...table)));

const corrected: GradebookRow[] = [
  { ...rows[0]!, adjustments: { a: { override: { score: 2.5, reason: 'Copied, in part' } } } },
  {
    ...rows[1]!,
    name: '김지우 2',
    realName: '김지우',
    adjustments: { a: { override: { score: 'excused', reason: '=Ill' } } },
  },
];

test('Canvas gets its five columns and percentages, but no row that would only erase grades', () => {
  expect(forCanvas(assignments, rows, options)).toEqual([
    'Student,ID,SIS User ID,SIS Login ID,Section,Stacks 2,Stacks 2 [b]',
    '"Lee, Ann",41,007,Ann@example.org,A,100%,0%',
  ]);
});

test('empty cells are counted, and a single assignment has none and keeps its column name', () => {
  expect(countEmptyCells(lmsTable(assignments, corrected, options))).toBe(1);
  expect(forCanvas(assignments, corrected, options, 'b')).toEqual([
    'Student,ID,SIS User ID,SIS Login ID,Section,Stacks 2 [b]',
    '"Lee, Ann",41,007,Ann@example.org,A,0%',
  ]);
  expect(lmsTable(assignments, corrected.slice(1), options).columns).toHaveLength(1);
});

test('Moodle gets only people whom it can find, and late work can be left out', () => {
  const stranger = { ...rows[2]!, marks: { a: { score: 1 } } };
  expect(
    linesOf(moodleCsv(lmsTable(assignments, [rows[0]!, stranger], { ...options, countsLateWork: false }))),
  ).toEqual([
    'Full name,Email address,ID number,Username,Stacks 2,Stacks 2 [b]',
    '"Lee, Ann",Ann@example.org,007,,2,0',
  ]);
});

test('missing work can get a zero, but not while it is being graded or its deadline is extended', () => {
  const extended = [20, noDeadline].map((due) => ({ ...rows[1]!, adjustments: { a: { due } } }));
  const lines = forCanvas(assignments, [...rows, ...extended], { ...options, zeroIfMissingAt: { now: 10 } });
  expect(lines.slice(2)).toEqual(['김지우,,008,,,0%,', "'=1+1,,,,,,0%"]);
});

test('every file has the overrides and real names, and says "excused" in a way that its reader accepts', () => {
  const onTime = { ...options, countsLateWork: false };
  expect(forCanvas(assignments, corrected, onTime).slice(1)).toEqual([
    '"Lee, Ann",41,007,Ann@example.org,A,83.3333%,0%',
    '김지우,,008,,,EX,',
  ]);
  expect(linesOf(moodleCsv(lmsTable(assignments, corrected, onTime))).slice(1)).toEqual([
    '"Lee, Ann",Ann@example.org,007,,2.5,0',
    '김지우,,008,,,',
  ]);
  const sheet = spreadsheetCsv(assignments, corrected, onTime, {
    person: ['Name', 'ID', 'Email'],
    summary: ['Section', 'Total', 'Out of'],
    status: 'status',
    statusOf: (entry) => statusText(entry, { now: 0 }, markWords.en),
  });
  expect(linesOf(sheet).slice(1)).toEqual([
    '"Lee, Ann",007,Ann@example.org,2.5,"Set by teacher: Copied, in part; Automatic mark 3 / 3; 1 late",0,"Started, nothing solved",A,2.5,6',
    '김지우,008,,,Excused: =Ill,,On time; Grading…,,0,3',
  ]);
});

test("a namesake without an ID keeps their number for Canvas, which would otherwise give the other one's grade away", () => {
  const bens = [{ name: 'Ben' }, { name: 'Ben 2', realName: 'Ben' }].map((each) => ({
    ...rows[0]!,
    identity: {},
    ...each,
  }));
  expect(forCanvas(assignments, bens, options).slice(1)).toEqual(['Ben,,,,,100%,0%', 'Ben 2,,,,,100%,0%']);
});

test("a mark that may still rise is in the gradebook's total, but not in an export's", () => {
  const entries = assignments.map((assignment) => entryOf(rows[1]!, assignment));
  expect([totalSoFar(entries)[0], totalOf(entries)[0]]).toEqual([1, 0]);
});
