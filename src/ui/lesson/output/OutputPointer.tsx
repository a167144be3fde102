import type { JSX } from 'preact';
import { useContext, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { isHeader } from '../../../lessons/model/table.ts';
import { asOwnOutput, type OutputPattern, type OwnOutput } from '../../../lessons/run/own-output.ts';
import { Icon } from '../../controls/icons.tsx';
import { island, LabContext, useLab } from '../../lab/context.tsx';
import type { LabPage } from '../../lab/lab-page.ts';
import { settlingFrames } from '../../lab/scrolling.ts';
import { shownFrame } from '../../lab/terminal/enter.ts';
import type { LineMark } from '../../lab/terminal/screen/line-marks.ts';
import { withWholeLine } from '../../lab/terminal/transcript.ts';
import { fill } from '../../words/index.ts';
import { OutputLines } from './OutputLines.tsx';
import * as lessonTextCss from '../text/lesson-text.module.css';
import * as css from './own-output.module.css';

interface Found extends OwnOutput {
  readonly mark: LineMark;
}

/**
 * Goes into the figure of a sample output. Once a terminal shows the same, it marks the lines there, and takes the
 * sample's place (own-output.module.css).
 */
export function OutputPointer({ step, pattern }: { step: string; pattern: OutputPattern }): JSX.Element {
  const page = useContext(LabContext);
  const root = useRef<HTMLDivElement>(null);
  const commands = page?.lesson?.shownStep === step ? page.transcript.commands.value : undefined;
  const isSolved = page?.lesson?.progress.isSolved(step);
  const [found, setFound] = useState<Found>();
  const [isFolded, setFolded] = useState(true);
  useLayoutEffect(() => {
    const look = (): void => setFolded(root.current!.closest('details:not([open])') !== null);
    look();
    document.addEventListener('toggle', look, true);
    return () => document.removeEventListener('toggle', look, true);
  }, []);
  useLayoutEffect(() => {
    // A mark must not give away what a folded solution or an explanation will say.
    const isWithheld = isFolded || (!isSolved && root.current!.closest(`.${lessonTextCss.afterwards}`));
    const latest = commands && !isWithheld ? markLatest(page!, step, pattern, () => setFound(undefined)) : undefined;
    setFound(latest);
    return latest?.mark.remove;
  }, [page, step, pattern, commands, isSolved, isFolded]);
  return <div ref={root}>{found && <Pointer found={found} />}</div>;
}

export default island(OutputPointer);

function markLatest(page: LabPage, step: string, pattern: OutputPattern, onLost: () => void): Found | undefined {
  for (const command of page.transcript.commandsIn(step).toReversed()) {
    const own = asOwnOutput(pattern, withWholeLine(command));
    const mark = own && page.terminals.screenOf(own.host)?.marks.add(own.lines, own.marked, onLost);
    if (mark) return { ...own, mark };
  }
  return undefined;
}

function Pointer({ found }: { found: Found }): JSX.Element {
  const page = useLab();
  const { t } = page;
  const { host, lines, marked, quote } = found;
  return (
    <div class={css.ownOutput}>
      <button type="button" onClick={() => void showInTerminal(page, found)}>
        <Icon name="terminal" size={14} />
        {fill(t.showMarked, { host })}
      </button>
      <pre class={css.quoted} tabIndex={0}>
        <OutputLines lines={quote} />
      </pre>
      <div class="vh">
        <p>{t.markedLines}</p>
        {lines.map((line, i) => (marked.includes(i) || isHeader(line)) && <p key={i}>{line}</p>)}
      </div>
    </div>
  );
}

async function showInTerminal({ terminals, layout }: LabPage, { host, mark }: Found): Promise<void> {
  layout.showTranscript.value = false;
  layout.revealTerminal();
  terminals.show(host);
  // A terminal that was hidden is first fitted and painted, and then stays at its end for some frames.
  for (let i = 0; i < 2 * settlingFrames; i++) await new Promise(requestAnimationFrame);
  mark.show();
  // The frame's outline also answers a press that had nothing to scroll.
  shownFrame()?.focus({ preventScroll: true });
}
