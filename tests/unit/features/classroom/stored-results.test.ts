import { beforeEach, expect, test, vi } from 'vitest';
import {
  areResultsRemembered,
  rememberResults,
  StoredResults,
  type Row,
} from '../../../../src/features/classroom/ui/state/stored-results.ts';
import { memoryStorage } from '../../ui/memory-storage.ts';

const key = 'swarmbox:hand-ins';
const open = (): StoredResults<Row> => new StoredResults(key, { read: (rows: Row[]) => rows, write: (rows) => rows });
const closeTab = (): void => void vi.stubGlobal('sessionStorage', memoryStorage());
const namesOn = ({ rows }: ReturnType<typeof open>): string[] => rows.value.map((row) => row.key);

beforeEach(() => {
  vi.stubGlobal('localStorage', memoryStorage());
  closeTab();
  return () => void vi.unstubAllGlobals();
});

test('results survive a reload, but the next person doesn’t see them', () => {
  open().add([{ key: 'Ann', name: 'Ann' }]);
  expect(namesOn(open())).toEqual(['Ann']);
  closeTab();
  expect(namesOn(open())).toEqual([]);
});

test('the teacher’s own computer keeps them, until they take that back', () => {
  const board = open();
  board.add([{ key: 'Ann', name: 'Ann' }]);
  rememberResults(true, [board]);
  board.add([{ key: 'Ben', name: 'Ben' }]);
  closeTab();
  const reopened = open();
  expect(namesOn(reopened)).toEqual(['Ann', 'Ben']);
  rememberResults(false, [reopened]);
  expect([namesOn(open()), localStorage.length]).toEqual([['Ann', 'Ben'], 0]);
});

test('results from before 2.0.0 stay until their owner has been asked', () => {
  localStorage.setItem(key, JSON.stringify([{ key: 'Ann', name: 'Ann' }]));
  open().add([{ key: 'Ben', name: 'Ben' }]);
  closeTab();
  expect([areResultsRemembered(), namesOn(open())]).toEqual([undefined, ['Ann', 'Ben']]);
});

test('two tabs keep each other’s results', () => {
  const [first, second] = [open(), open()];
  rememberResults(true, [first]);
  first.add([{ key: 'Ann', name: 'Ann' }]);
  second.follow({ key });
  second.add([{ key: 'Ben', name: 'Ben' }]);
  expect(namesOn(open())).toEqual(['Ann', 'Ben']);
});
