import type { LabHeader, OwnImage, ScriptLine } from '../../../lab/index.ts';

/* The images that a user defines in the playground, and their form. */

/** The ways in which an image can fail. */
export const imageFailures = {
  none: {},
  crashes: { exit: { status: 1 } },
  crashesLater: { exit: { status: 1, after: 60 } },
  errors: { answers: { '*': { status: 500, body: 'Internal Server Error\n' } } },
  // A day, which is longer than a lab runs.
  hangs: { startsIn: 86_400 },
} as const satisfies Record<string, OwnImage>;

export type ImageFailure = keyof typeof imageFailures;

export interface ImageSettings {
  readonly port: number | undefined;
  /** Seconds until it responds. */
  readonly startsIn: number | undefined;
  readonly failure: ImageFailure;
}

export const behaviorOf = ({ port, startsIn, failure }: ImageSettings): OwnImage => ({
  ...(port === undefined ? {} : { port }),
  ...(startsIn === undefined ? {} : { startsIn }),
  ...imageFailures[failure],
});

/** The inverse of `behaviorOf`. */
export function settingsOf({ port, startsIn, exit, answers }: OwnImage): ImageSettings {
  const hangs = startsIn === imageFailures.hangs.startsIn;
  const answer = answers?.['*'];
  let failure: ImageFailure = 'none';
  if (hangs) failure = 'hangs';
  else if (exit && exit.status !== 0) failure = exit.after ? 'crashesLater' : 'crashes';
  else if (typeof answer === 'object' && answer.status === 500) failure = 'errors';
  return { port: [port].flat()[0], startsIn: hangs ? undefined : startsIn, failure };
}

/** The latest definition of each image, by name. */
export function definedImages(header: LabHeader, lines: readonly ScriptLine[]): Map<string, OwnImage> {
  const images = new Map(Object.entries(header.own?.images ?? {}));
  for (const { input } of lines) if (input.type === 'image.define') images.set(input.image, input.behavior);
  return images;
}
