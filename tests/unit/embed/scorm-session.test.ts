import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Session } from '../../../src/embed/scorm/session.ts';

const system = () => ({
  LMSInitialize: vi.fn(() => 'true'),
  LMSGetValue: vi.fn(() => ''),
  LMSSetValue: vi.fn((name: string) => String(name !== 'cmi.core.score.max')),
  LMSCommit: vi.fn(() => 'true'),
  LMSFinish: vi.fn(() => 'true'),
});

beforeEach(() => void vi.stubGlobal('navigator', { onLine: true }));
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

test.each(['LMSSetValue', 'LMSCommit'] as const)('a score is sent again until %s accepts it', (call) => {
  vi.useFakeTimers();
  const api = system();
  const attempts: boolean[] = [];
  api[call].mockReturnValueOnce('false');
  const session = new Session(api, (isSaved) => attempts.push(isSaved));
  session.record({ 'cmi.core.score.raw': '50', 'cmi.core.score.max': '100' });
  api.LMSSetValue.mockClear();
  api[call].mockImplementationOnce(() => {
    throw new Error('offline');
  });
  vi.runAllTimers();
  expect(api.LMSSetValue).toHaveBeenCalledWith('cmi.core.score.raw', '50');
  expect(attempts).toEqual([false, false, true]);
});

test('a session that didn’t open never overwrites earlier progress', () => {
  const api = system();
  api.LMSInitialize.mockReturnValue('false');
  new Session(api, () => undefined).record({ 'cmi.core.score.raw': '10' });
  expect(api.LMSSetValue).not.toHaveBeenCalled();
  api.LMSGetValue.mockReturnValue('incomplete');
  expect(new Session(api, () => undefined).isOpen).toBe(true);
});
