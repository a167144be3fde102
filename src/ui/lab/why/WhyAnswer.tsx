import type { JSX } from 'preact';
import { LabAnswer } from './LabAnswer.tsx';
import type { ReplayWhy } from './replay-why.ts';
import { ReplayAnswer } from './ReplayAnswer.tsx';

/** The content of the Why? panel. Both kinds need all the words of the answers, so they're one download. */
export default function WhyAnswer({ replay }: { replay: ReplayWhy | undefined }): JSX.Element {
  return replay ? <ReplayAnswer why={replay} /> : <LabAnswer />;
}
