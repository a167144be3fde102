/** Sets of characters that are all equally wide in a terminal's font. */
const sameWidth = [/^[ -~]+$/, /^[가-힣]+$/];

/**
 * Makes xterm measure one character of each set instead of all. It measures by forcing a layout, which takes this page
 * milliseconds, and a full screen has dozens of different characters.
 */
export function shareCharacterWidths(glass: HTMLElement): void {
  for (const ruler of glass.querySelectorAll<HTMLElement>('.xterm-width-cache-measure-container > span')) {
    const known = new Map<string, number>();
    const measure = (): number => Reflect.get(HTMLElement.prototype, 'offsetWidth', ruler);
    Object.defineProperty(ruler, 'offsetWidth', {
      get: (): number => {
        const set = sameWidth.findIndex((characters) => characters.test(ruler.textContent));
        if (set < 0) return measure();
        // xterm sets the font on the parent.
        const key = `${set} ${devicePixelRatio} ${ruler.parentElement!.style.cssText}`;
        if (!known.get(key)) known.set(key, measure());
        return known.get(key)!;
      },
    });
  }
}
