import { expect, test } from 'vitest';
import { roomAboveKeyboard } from '../../../../src/ui/lab/keyboard-room.ts';

/** A phone, upright or on its side, with a page of the given height, of which the browser shows a part. */
const onPhone = (
  [screenWidth, screenHeight]: readonly [number, number],
  page: readonly [width: number, height: number],
  seen: { height?: number; pageTop?: number; scale?: number } = {},
): ReturnType<typeof roomAboveKeyboard> => {
  const { height = page[1], pageTop = 0, scale = 1 } = seen;
  const shown = { width: page[0] / scale, height: height / scale, pageTop, scale };
  return roomAboveKeyboard(shown, page[1], { width: screenWidth, height: screenHeight });
};
const iPhone = [390, 844] as const;
const android = [412, 915] as const;

test.each([
  ['an iPhone', iPhone, [390, 664], {}],
  ['an iPhone on its side', iPhone, [750, 340], {}],
  ['an iPhone whose page reaches behind the bars', iPhone, [390, 745], { height: 664 }],
  ['an Android phone', android, [412, 785], {}],
  ['an Android phone on its side', [915, 412], [915, 300], {}],
  ['a page that was zoomed in', iPhone, [390, 664], { pageTop: 120, scale: 2 }],
] as const)('no keyboard is open: %s', (_, screen, page, seen) => {
  expect(onPhone(screen, page, seen)).toBeUndefined();
});

test.each([
  // Safari covers the page, and moves it up.
  ['an iPhone', iPhone, [390, 664], { height: 380, pageTop: 284 }, { top: 284, height: 380 }],
  ['an iPhone on its side', iPhone, [750, 340], { height: 140, pageTop: 200 }, { top: 200, height: 140 }],
  ['a page that was zoomed in', iPhone, [390, 664], { height: 380, pageTop: 300, scale: 2 }, { top: 0, height: 380 }],
  // Other browsers make the page smaller.
  ['an Android phone', android, [412, 497], {}, { top: 0, height: 497 }],
  ['a long Android phone', [412, 1004], [412, 620], {}, { top: 0, height: 620 }],
  ['an Android phone on its side', [915, 412], [915, 150], {}, { top: 0, height: 150 }],
] as const)('the page fits above the keyboard: %s', (_, screen, page, seen, room) => {
  expect(onPhone(screen, page, seen)).toEqual(room);
});
