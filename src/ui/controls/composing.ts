/**
 * Whether a key is meant for an input method, such as the Enter that confirms a Japanese word. Safari ends the composition
 * before it reports that key, and only marks it with the code 229.
 */
export const isComposing = (event: { readonly isComposing: boolean; readonly keyCode: number }): boolean =>
  event.isComposing || event.keyCode === 229;
