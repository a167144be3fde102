import { afterEach, expect, test, vi } from 'vitest';
import type { LabController } from '../../../../src/client/controller.ts';
import type { RequestView, View } from '../../../../src/lab/index.ts';
import { RequestTrace } from '../../../../src/ui/lab/map/request-trace.ts';
import { viewOf } from '../view.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function traced(): { trace: RequestTrace; send: (id: number) => void } {
  vi.useFakeTimers();
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  const listeners = new Map<string, (view: View) => void>();
  const run = { on: (event: string, listener: (view: View) => void) => listeners.set(event, listener) };
  const lab = { isReady: true, time: { speed: 1 }, eachRun: (follow: (each: typeof run) => void) => follow(run) };
  const trace = new RequestTrace(lab as unknown as LabController);
  const send = (id: number): void =>
    listeners.get('view')?.({
      ...viewOf({}),
      requests: [{ id, from: 'browser', hops: ['browser', 'm'] } as unknown as RequestView],
    });
  return { trace, send };
}

test('a path fades before it disappears', () => {
  const { trace, send } = traced();
  send(1);
  expect(trace.isFading.value).toBe(false);
  vi.advanceTimersToNextTimer();
  expect([trace.request.value?.id, trace.isFading.value]).toEqual([1, true]);
  vi.advanceTimersToNextTimer();
  expect([trace.request.value, trace.isFading.value]).toEqual([undefined, false]);
});

test('a new request replaces a fading path', () => {
  const { trace, send } = traced();
  send(1);
  vi.advanceTimersToNextTimer();
  send(2);
  expect([trace.request.value?.id, trace.isFading.value]).toEqual([2, false]);
});
