/** The element of a step's poster, in a browser or in parsed HTML. */
interface Poster {
  getAttribute: (name: string) => string | null | undefined;
}

/** Whether a step's ID leads to a poster. So do the IDs that its step once had. */
export const isPosterOf = (poster: Poster, step: string): boolean =>
  [poster.getAttribute('data-poster'), ...(poster.getAttribute('data-was')?.split(' ') ?? [])].includes(step);
