import { useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import { earlierInWords } from './earlier-lab-words.ts';
import { timelineWords } from '../../words/sections.ts';
import { UndoNotice } from '../terminal/UndoNotice.tsx';
import Timeline from './Timeline.tsx';
import { UndoButton } from './UndoButton.tsx';

/** The timeline, the Undo button, and a list of earlier labs. */
export default function Undo({ t }: { t: Messages }): JSX.Element {
  const { timeline } = useLab();
  return (
    <>
      <Timeline t={t} />
      <UndoButton t={t} />
      {timeline.earlierLabs.length > 0 && <EarlierLabs />}
      <UndoNotice t={t} />
    </>
  );
}

/** In the closed list, browsers change the value with every arrow key: that only selects, and Enter confirms. */
function EarlierLabs(): JSX.Element {
  const page = useLab();
  const { lab, timeline, locale } = page;
  const [chosen, setChosen] = useState('');
  const byKey = useRef(false);
  const { earlier: label } = timelineWords[locale];
  const open = (wanted: string): void => {
    setChosen('');
    const earlier = timeline.earlierLabs.find(({ key }) => key === wanted);
    if (earlier) lab.switchTo(earlier);
  };
  return (
    <select
      class="earlier"
      aria-label={label}
      value={chosen}
      onKeyDown={(event) => {
        byKey.current = event.key !== 'Enter' && event.key !== ' ';
        if (event.key !== 'Enter' || chosen === '') return;
        event.preventDefault();
        open(chosen);
      }}
      onKeyUp={() => (byKey.current = false)}
      onPointerDown={() => (byKey.current = false)}
      onBlur={() => setChosen('')}
      onChange={(event) => {
        const { value } = event.currentTarget;
        if (byKey.current) setChosen(value);
        else {
          event.currentTarget.value = '';
          open(value);
        }
      }}
    >
      <option value="">{label}</option>
      {timeline.earlierLabs.map((earlier) => (
        <option key={earlier.key} value={earlier.key}>
          {earlierInWords(page, earlier)}
        </option>
      ))}
    </select>
  );
}
