/** Milliseconds without a key after which a reload is unlikely to interrupt a word. */
const pause = 1500;
/** Hangul and Android's keyboards keep the last word open until the next key, so a composition may never end. */
const pauseInComposition = 10_000;

/** Returns a function that waits for the next pause in typing. */
export function watchTyping(): () => Promise<void> {
  let busyUntil = 0;
  const note = (event: Event): void => {
    busyUntil = performance.now() + ((event as InputEvent).isComposing ? pauseInComposition : pause);
  };
  for (const type of ['keydown', 'input', 'compositionend']) addEventListener(type, note, true);
  return async () => {
    do await new Promise((resolve) => setTimeout(resolve, pause));
    while (performance.now() < busyUntil);
  };
}
