/** The rare situations that the default seeds must reach. Otherwise, the invariants about them would test nothing. */
export const situations = [
  'failure while opening',
  'failure while preparing',
  'failure while replaying',
  'failure while live',
  'failure while past',
  'failure with a query in flight',
  'failure with a query in the queue',
  'failure with input in flight',
  'crash of an old run',
  'missing part in an old run',
  'missing part',
  'worker not loaded',
  'stored lab not read',
  'silence reported',
  'silence ends',
  'silent worker replaced unasked',
  'replay stuck',
  'recovery by undo',
  'recovery by starting over',
  'recovery by reloading',
  'recovery by waiting',
] as const;

export type Situation = (typeof situations)[number];
