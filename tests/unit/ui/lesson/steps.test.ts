import { signal } from '@preact/signals';
import { afterEach, expect, test, vi } from 'vitest';
import type { LessonRunner } from '../../../../src/client/lesson-runner.ts';
import { connectSteps, firstStep } from '../../../../src/ui/lesson/steps/steps.ts';

afterEach(() => void vi.unstubAllGlobals());

/** Stubs a lesson's page whose inline script has chosen step `two`. */
function openAt(hash: string, isPlaced = false): void {
  const sections = ['one', 'two', 'three'].map((step) => ({
    id: step,
    dataset: { step },
    closest: () => ({ dataset: { step }, setAttribute: () => undefined }),
    toggleAttribute: () => true,
  }));
  const entries = [{ hash, state: null as unknown }];
  let at = 0;
  const events = new EventTarget();
  const go = (by: number): void => {
    const before = location.hash;
    at += by;
    events.dispatchEvent(new Event('popstate'));
    if (location.hash !== before) events.dispatchEvent(new Event('hashchange'));
  };
  vi.stubGlobal('location', {
    get hash() {
      return entries[at]!.hash;
    },
    set hash(to: string) {
      entries.splice(at + 1, Infinity, { hash: to, state: null });
      go(1);
    },
  });
  vi.stubGlobal('history', {
    get state() {
      return entries[at]!.state;
    },
    get length() {
      return entries.length;
    },
    go,
    replaceState: (state: unknown, _: string, to = location.hash) => (entries[at] = { state, hash: to }),
    pushState: (state: unknown, _: string, to = location.hash) => entries.splice(++at, Infinity, { state, hash: to }),
  });
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events));
  vi.stubGlobal('queueMicrotask', () => undefined);
  vi.stubGlobal('document', {
    querySelectorAll: () => sections,
    querySelector: (selector: string) => (selector === '.lesson-text_step[data-now]' ? sections[1] : null),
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

/** Connects a runner that shows a step. `replay` changes the step as undo or the timeline would. */
function connectAt(first: string): Pick<LessonRunner, 'shownStep' | 'goTo'> & { replay: (step: string) => void } {
  const shown = signal(first);
  const show = (isStepChosen: boolean) => (step: string) => {
    runner.isStepChosen = isStepChosen;
    shown.value = step;
  };
  const runner = {
    isStepChosen: false as boolean,
    get shownStep() {
      return shown.value;
    },
    goTo: show(true),
    replay: show(false),
  };
  connectSteps(runner as unknown as LessonRunner);
  return runner;
}

test('the address follows the step, and does not count as a link after a reload', () => {
  openAt('#three', true);
  connectAt('three').goTo('two');
  expect(location.hash).toBe('#two');
  expect(firstStep()).toEqual({ id: 'two', from: 'progress' });
});

test.each(['', '#one', '#class=calm-otter-47'])(
  'Back and Forward go through the steps that were visited: "%s"',
  (hash) => {
    openAt(hash);
    const runner = connectAt('one');
    runner.goTo('two');
    runner.goTo('three');
    const visited = [-1, -1, 1, 1].map((by) => {
      history.go(by);
      return runner.shownStep;
    });
    expect(visited).toEqual(['two', 'one', 'two', 'three']);
    expect([history.length, location.hash]).toEqual([3, hash.includes('=') ? hash : '#three']);
  },
);

test('a link adds one entry to the history, and the timeline none', () => {
  openAt('');
  const runner = connectAt('one');
  location.hash = '#three';
  expect([runner.shownStep, history.length]).toEqual(['three', 2]);
  runner.replay('two');
  expect([location.hash, history.length]).toEqual(['#two', 2]);
  history.go(-1);
  expect(runner.shownStep).toBe('one');
});
