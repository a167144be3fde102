import type { JSX } from 'preact';
import { useLab } from '../context.tsx';

/** The page's live region: screen readers read out what changes in it. */
export function LiveRegion(): JSX.Element {
  return (
    <div class="vh" role="status">
      {useLab().announcer.text.value}
    </div>
  );
}
