import { encode } from 'uqr';

/** The SVG of a QR code, dark on light in every theme: many cameras cannot read other ones. */
export function qrShapes(text: string): { viewBox: string; content: string } {
  const { data, size } = encode(text, { border: 2 });
  const dark = data.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : []))).join('');
  return {
    viewBox: `0 0 ${size} ${size}`,
    content: `<path d="M0 0h${size}v${size}H0z" fill="#fff"/><path d="${dark}" fill="#000"/>`,
  };
}
