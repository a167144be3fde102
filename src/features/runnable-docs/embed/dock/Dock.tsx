import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { DiagramView } from '../../../../ui/lab/diagrams/DiagramView.tsx';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { useLab } from '../../../../ui/lab/context.tsx';
import { LiveRegion } from '../../../../ui/lab/accessibility/LiveRegion.tsx';
import { PhoneInput } from '../../../../ui/lab/terminal/PhoneInput.tsx';
import { Terminals } from '../../../../ui/lab/terminal/Terminals.tsx';
import { Tip } from '../../../../ui/lab/terminal/notices/Tip.tsx';
import { UndoButton } from '../../../../ui/lab/time/UndoButton.tsx';
import { dockWords } from '../../words/index.ts';
import type { DockBlocks } from './dock-blocks.ts';
import { FileEditor } from './FileEditor.tsx';
import { DockNotice } from './DockNotice.tsx';
import * as css from './dock-lab.module.css';
import * as noticeCss from '../../../../ui/lab/terminal/notices/notice.module.css';
import * as timeCss from '../../../../ui/lab/time/time.module.css';
import * as workCss from '../../../../ui/lab/work.module.css';

interface Props {
  blocks: DockBlocks;
  /** Whether the page stores the lab for the next one. */
  isKept: boolean;
  enter: () => void;
  leave: () => void;
  hide: () => void;
  startOver: () => void;
}

const StartOver = ({ label, onClick }: { label: string; onClick: () => void }): JSX.Element => (
  <button type="button" class={`btn quiet s ${css.startOver}`} onClick={onClick}>
    <Icon name="reset" />
    {label}
  </button>
);

/** The terminals beside a small diagram. A narrow dock shows one or the other. */
export function Dock({ blocks, isKept, enter, leave, hide, startOver }: Props): JSX.Element {
  const { t, locale, editor, layout, drawn } = useLab();
  const isEditing = layout.upperView.value === 'editor' && editor.opened.value !== undefined;
  useEffect(() => void (isEditing && enter()), [isEditing, enter]);
  const w = dockWords[locale];
  const [isMapOpen, setMapOpen] = useState(false);
  const menu = (
    <>
      <UndoButton t={t} />
      <StartOver label={w.startOver} onClick={startOver} />
    </>
  );
  const actions = (
    <>
      <button
        type="button"
        class={`btn quiet s ${css.mapSwitch}`}
        aria-pressed={isMapOpen}
        title={t.map}
        onClick={() => setMapOpen(!isMapOpen)}
      >
        <Icon name="map" />
        <span class={timeCss.word}>{t.map}</span>
      </button>
      <StartOver label={w.startOver} onClick={startOver} />
      <button type="button" class="btn quiet s" title={w.hide} onClick={hide}>
        <Icon name="down" />
        <span class={timeCss.word}>{w.hide}</span>
      </button>
    </>
  );
  return (
    <main
      class={isMapOpen ? `${workCss.lab} ${css.dock} ${css.withMap}` : `${workCss.lab} ${css.dock}`}
      aria-label={t.lab}
    >
      <h1 class="vh">{t.lab}</h1>
      <Terminals
        t={t}
        hasShortcuts={false}
        note={<span class={`faint ${css.credit}`}>{w.credit}</span>}
        actions={actions}
        menu={menu}
      >
        <button type="button" class={`btn s ${css.toPage}`} onClick={leave}>
          {w.toPage}
        </button>
        <div class={css.notices}>
          <div role="status">
            <DockNotice {...{ blocks, w, enter, leave }} />
          </div>
          {!blocks.report.value.outcome?.match(/not needed|as expected/) && <Tip t={t} />}
          {!isKept && <p class={noticeCss.notice}>{w.notKept}</p>}
        </div>
        <PhoneInput t={t} />
      </Terminals>
      <DiagramView view={drawn.view} t={t} />
      <FileEditor t={t} />
      <LiveRegion />
    </main>
  );
}
