export const player = {
  play: 'Play',
  position: 'Time in the recording',
  seconds: '{n} s',
};
