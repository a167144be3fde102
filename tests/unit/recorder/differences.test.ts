import { expect, test } from 'vitest';
import { collectDifferences, describeDifferences, warningsAbout } from '../../conformance/recorder/differences.ts';

const replay = (...differences: string[][]) =>
  differences.map((difference, i) => ({
    step: { i, host: 'manager', cmd: `command ${i}` },
    loose: difference.length === 0,
    difference,
  }));

test('differences with every seed are told from those with some', () => {
  const replays = [replay([], [], ['- a', '+ b']), replay([], ['+ c'], ['- a', '+ d'])];
  expect(describeDifferences(collectDifferences(replays), 2, 3)).toEqual([
    'Different with every seed (- real swarm, + emulator):',
    '  [2] manager$ command 2',
    '      - a',
    '      + b',
    'Different with some seeds (- real swarm, + emulator):',
    '  [1] manager$ command 1  (1 of 2 seeds)',
    '      + c',
    'Steps compared: 3. Different with every seed: 1. Different with some seeds: 1.',
  ]);
});

test('steps that did not go as planned get a warning', () => {
  const outcomes = [{ met: true }, { met: false }, { cut_short: true }, { value: '' }, { value: 'x' }];
  expect(warningsAbout(outcomes.map((outcome, i) => ({ i, kind: 'cmd', host: 'h', cmd: 'ls', ...outcome })))).toEqual([
    'Warning: step 1 timed out waiting for: ls',
    'Warning: step 2 was cut short: ls',
    'Warning: step 3 captured nothing: ls',
  ]);
});
