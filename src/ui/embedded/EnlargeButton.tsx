import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Icon } from '../controls/icons.tsx';
import type { EmbedWords } from '../words/sections.ts';
import { canEnlargeParent, enlarge } from './enlarge.ts';

/** Enlarges a SCORM package's whole page rather than this frame, so that its warnings stay in view. */
export function EnlargeButton({ w }: { w: EmbedWords }): JSX.Element | null {
  const [enlarged, setEnlarged] = useState<{ end: () => void }>();
  if (!canEnlargeParent()) return null;
  const label = enlarged ? w.exitFullScreen : w.fullScreen;
  const begin = (): void => setEnlarged({ end: enlarge(parent, () => setEnlarged(undefined)) });
  return (
    <button type="button" class="btn quiet s" title={label} onClick={enlarged?.end ?? begin}>
      <Icon name={enlarged ? 'cross' : 'expand'} size={14} />
      <span class="wide">{label}</span>
    </button>
  );
}
