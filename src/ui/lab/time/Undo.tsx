import { useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import { moments } from '../../../client/moments.ts';
import { stepsIn } from '../../../client/script.ts';
import type { EarlierLab } from '../../../client/storage/saved-lab.ts';
import { branchOf } from './branches.ts';
import { elapsed } from './elapsed.ts';
import type { LabPage } from '../lab-page.ts';
import { useLab } from '../context.tsx';
import { momentInWords, stepTitle } from './moment-words.ts';
import { timelineWords } from '../../words/sections.ts';
import { UndoNotice } from '../terminal/UndoNotice.tsx';
import Timeline from './Timeline.tsx';
import { UndoButton } from './UndoButton.tsx';

/**
 * The timeline, a button that undoes the last command or action, and a list of earlier labs. In a lab without any input,
 * undo restores the lab that it replaced.
 */
export default function Undo({ t }: { t: Messages }): JSX.Element {
  const page = useLab();
  const { lab, timeline } = page;
  const [labBefore] = timeline.earlierLabs;
  return (
    <>
      <Timeline t={t} />
      <UndoButton
        t={t}
        otherwise={labBefore && { what: earlierInWords(page, labBefore), undo: () => lab.switchTo(labBefore) }}
      />
      {labBefore && <EarlierLabs />}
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

/** The most characters of a command in the list. Browsers make the list as wide as its longest entry. */
const longestCommand = 60;

function earlierInWords(page: LabPage, { lab: { lines } }: EarlierLab): string {
  const step = stepsIn(lines).at(-1);
  const branch = branchOf(lines, page.lab.lines);
  // A lesson that was started over is best known by the step that it had reached.
  if (branch && (branch.shared > 0 || step === undefined)) {
    const w = timelineWords[page.locale];
    const what = momentInWords(page, branch.first);
    return fill(branch.more > 0 ? w.longBranch : w.branch, {
      time: elapsed(branch.at - page.timeline.origin),
      what: what.length > longestCommand ? `${what.slice(0, longestCommand - 1)}…` : what,
      n: branch.more,
    });
  }
  const n = moments(lines).filter(({ kind }) => kind !== 'step').length;
  return fill(page.t.earlierLab, { n, what: step === undefined ? '' : stepTitle(page, step) }).replace(/: $/, '');
}
