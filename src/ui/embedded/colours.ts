/**
 * Whether an element is on a dark page. Pages set their theme in many ways, but light text always means a dark page.
 * Browsers return a computed colour as `rgb(r, g, b)`, or in the notation in which it was written.
 */
export function isOnDark(element: Element): boolean {
  return isLight(getComputedStyle(element).color);
}

export function isLight(colour: string): boolean {
  const [name = '', values = ''] = colour.split('(');
  const [a = 0, b = 0, c = 0] = (values.match(/(?<![\w-])[\d.]+(?:e-\d+)?/g) ?? []).map(Number);
  if (name.startsWith('rgb')) return 0.3 * a + 0.59 * b + 0.11 * c > 127;
  // color(srgb 0.9 0.9 0.9); oklch(0.9 …) and oklab; lch(90 …) and lab
  if (name === 'color') return 0.3 * a + 0.59 * b + 0.11 * c > 0.5;
  return a > (name.startsWith('ok') ? 0.5 : 50);
}
