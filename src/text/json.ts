/** The value in a JSON text; undefined if there is no text, or it isn't valid. */
export function jsonIn(text: string | null | undefined): unknown {
  try {
    return JSON.parse(text ?? '');
  } catch {
    return undefined;
  }
}
