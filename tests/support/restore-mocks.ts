import { afterAll, vi } from 'vitest';

// Test files share a process, where one file's fake timers would make a later file wait forever.
afterAll(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});
