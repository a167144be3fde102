/* `Math.atan2` may differ between JavaScript engines, so this uses basic arithmetic only, which gives the same everywhere. */

const pi = 3.141592653589793;

/** Euler's series, for 0 ≤ x ≤ 1. Each term is less than half of the one before. */
function arctangent(x: number): number {
  const ratio = (x * x) / (1 + x * x);
  let sum = 1;
  for (let n = 60; n > 0; n--) sum = 1 + (sum * ratio * 2 * n) / (2 * n + 1);
  return (sum * x) / (1 + x * x);
}

const isNegative = (value: number): boolean => value < 0 || Object.is(value, -0);

/** The angle of the point (x, y), in radians. */
export function atan2(y: number, x: number): number {
  const [height, width] = [Math.abs(y), Math.abs(x)];
  let angle: number;
  if (height === width) angle = height === 0 ? 0 : pi / 4;
  else angle = height < width ? arctangent(height / width) : pi / 2 - arctangent(width / height);
  return (isNegative(y) ? -1 : 1) * (isNegative(x) ? pi - angle : angle);
}
