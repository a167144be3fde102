import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { RecordedRun } from '../../../src/client/player/recorded-run.ts';
import { createLab, headerOf, topologyOf } from '../../../src/lab/index.ts';
import { second } from '../../../src/lab/time.ts';
import { Player } from '../../../src/ui/player/player.ts';

const view = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'player')).view();
const time = (seconds: number): number => view.clock.now + seconds * second;
const start = { since: time(0), from: time(10), until: time(12), view, details: {}, changes: [] };

let onFrame: FrameRequestCallback | undefined;
let frameTime = 0;
function playFor(seconds: number): void {
  for (let i = 0; i < 10 * seconds; i++) onFrame?.((frameTime += 100));
}

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', (next: FrameRequestCallback) => ((onFrame = next), 1));
  vi.stubGlobal('cancelAnimationFrame', () => (onFrame = undefined));
});
afterEach(() => void vi.unstubAllGlobals());

it('waits for the next part of a recording, and only stops at its real end', () => {
  const before = new RecordedRun(start, { expectedEnd: undefined });
  const player = new Player(before, { locale: 'en' });
  player.play();
  playFor(5);
  expect(player).toMatchObject({ at: time(12), isPlaying: true, isAtEnd: false });
  player.extend(new RecordedRun({ before, until: time(14), changes: [] }));
  playFor(5);
  expect(player).toMatchObject({ at: time(14), isPlaying: false, isAtEnd: true });
});

it('stays at a moment that has yet to be recorded', () => {
  const before = new RecordedRun(start, { expectedEnd: time(30) });
  const player = new Player(before, { locale: 'en' });
  player.play();
  player.seek(time(20));
  playFor(2);
  expect(player).toMatchObject({ at: time(20), isWaiting: true });
  player.extend(new RecordedRun({ before, until: time(30), changes: [] }));
  playFor(1);
  expect(player).toMatchObject({ at: time(21), isWaiting: false });
});

it("shows a moment of History from before the slider's start, but doesn't play there", () => {
  const player = new Player(new RecordedRun(start), { locale: 'en' });
  player.seek(time(3));
  expect(player.at).toBe(time(10));
  player.showMoment(time(3), 'web');
  expect(player.at).toBe(time(3));
  player.play();
  expect(player.at).toBe(time(10));
});
