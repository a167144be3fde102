import { afterEach, expect, it, vi } from 'vitest';
import { watchTyping } from '../../../../src/ui/offline/typing.ts';

afterEach(() => void vi.useRealTimers().unstubAllGlobals());

it.each([
  ['a key', false, 1000],
  ['a word that is still being composed', true, 9000],
])('waits for a pause after %s, but not forever', async (_, isComposing, interval) => {
  vi.useFakeTimers();
  const page = new EventTarget();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  const paused = vi.fn();
  void watchTyping()().then(paused);
  for (let key = 0; key < 5; key++) {
    page.dispatchEvent(Object.assign(new Event('input'), { isComposing }));
    await vi.advanceTimersByTimeAsync(interval);
  }
  expect(paused).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(3000);
  expect(paused).toHaveBeenCalled();
});
