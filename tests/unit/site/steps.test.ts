import { signal } from '@preact/signals';
import { afterEach, expect, test, vi } from 'vitest';
import type { LessonRunner } from '../../../src/client/lesson-runner.ts';
import { connectSteps, firstStep } from '../../../src/site/state/steps.ts';

afterEach(() => void vi.unstubAllGlobals());

/** Stubs a lesson's page whose inline script has chosen step `two`. */
function openAt(hash: string, isPlaced = false): void {
  const sections = ['one', 'two', 'three'].map((step) => ({
    id: step,
    dataset: { step },
    closest: () => ({ dataset: { step } }),
    toggleAttribute: () => true,
  }));
  const address = { hash, state: null as unknown };
  vi.stubGlobal('location', address);
  vi.stubGlobal('history', {
    get state() {
      return address.state;
    },
    replaceState: (state: unknown, _: string, to: string) => Object.assign(address, { state, hash: to }),
  });
  vi.stubGlobal('addEventListener', () => undefined);
  vi.stubGlobal('document', {
    querySelectorAll: () => sections,
    querySelector: (selector: string) => (selector === '.step[data-now]' ? sections[1] : null),
    getElementById: () => ({ hasAttribute: () => isPlaced }),
  });
}

test('without a link to a step, the page begins at the step that its inline script has chosen', () => {
  openAt('');
  expect(firstStep()).toEqual({ id: 'two', from: 'default' });
  openAt('#no-step', true);
  expect(firstStep()).toEqual({ id: 'two', from: 'progress' });
});

test('a link that is followed before the lesson has loaded decides the first step', () => {
  openAt('', true);
  location.hash = '#three';
  expect(firstStep()).toEqual({ id: 'three', from: 'link' });
});

test('the address follows the step, and does not count as a link after a reload', () => {
  openAt('#three', true);
  const shown = signal('three');
  const runner: Pick<LessonRunner, 'shownStep'> = {
    get shownStep() {
      return shown.value;
    },
  };
  connectSteps(runner as LessonRunner);
  shown.value = 'two';
  expect(location.hash).toBe('#two');
  expect(firstStep()).toEqual({ id: 'two', from: 'progress' });
});
