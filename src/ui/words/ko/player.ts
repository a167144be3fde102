import type * as en from '../en/player.ts';

export const player: typeof en.player = {
  play: '재생',
  position: '재생 위치',
  seconds: '{n}초',
};
