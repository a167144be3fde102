import type { JSX } from 'preact';
import { qrShapes } from './qr-shapes.ts';
import * as sharingCss from '../sharing/sharing.module.css';

export function QrCode({ text, label }: { text: string; label: string }): JSX.Element {
  const { viewBox, content } = qrShapes(text);
  return (
    <svg
      class={sharingCss.qr}
      viewBox={viewBox}
      role="img"
      aria-label={label}
      dangerouslySetInnerHTML={{ __html: content }}
    />
  );
}
