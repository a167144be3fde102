/** Above this speed of the lab, movement would only flicker, so things just change. */
export const watchableSpeed = 10;

export const prefersStill = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;
