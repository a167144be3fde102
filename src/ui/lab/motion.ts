/** Above this speed of the lab, movement would only flicker, so things just change. */
export const watchableSpeed = 10;

/** A picture that is rendered outside a browser can't move either. */
export const prefersStill = (): boolean =>
  typeof matchMedia === 'undefined' || matchMedia('(prefers-reduced-motion: reduce)').matches;
