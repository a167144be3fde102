import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { SavedLab } from '../../../../src/client/storage/saved-lab.ts';
import { headerOf } from '../../../../src/lab/index.ts';
import { crashNotesFor, crashNotesInEmbed } from '../../../../src/ui/lab/crash-notes.ts';
import { memoryStorage } from '../memory-storage.ts';

const header = headerOf({ hosts: [{ name: 'a', address: '192.168.99.101' }] }, 'notes');
const typedAt = (...times: number[]): SavedLab => ({
  header,
  lines: times.map((at, seq) => ({ at, seq, input: { type: 'terminal.input', terminal: 'tab:a', data: 'x' } })),
  now: times.at(-1)!,
});
const note = { suspect: { line: 1 } };

beforeEach(() => {
  vi.stubGlobal('sessionStorage', memoryStorage());
  vi.stubGlobal('window', { top: {} });
});
afterEach(() => void vi.unstubAllGlobals());

it("keeps the note of a site's page in an LMS's frame, but not in one of the site's own", () => {
  crashNotesFor('nodes')?.write(note);
  expect(crashNotesFor('nodes')?.read()).toEqual(note);
  vi.stubGlobal('frameElement', {});
  expect(crashNotesFor('nodes')).toBeUndefined();
});

it("finds an embed's note after more work, but not in another embed of the same lesson", () => {
  vi.stubGlobal('document', { documentElement: { dataset: {}, classList: { contains: () => true } } });
  crashNotesInEmbed('nodes', typedAt(5)).write(note);
  expect(crashNotesInEmbed('nodes', typedAt(5, 9)).read()).toEqual(note);
  expect(crashNotesInEmbed('nodes', typedAt(6, 9)).read()).toBeUndefined();
});
