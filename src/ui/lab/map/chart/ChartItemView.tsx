import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { Micros } from '../../../../client/phase.ts';
import { closeAfterChoice } from '../../../controls/MoreMenu.tsx';
import { Popover } from '../../../controls/Popover.tsx';
import { WhyButton } from '../../why/WhyButton.tsx';
import type { Chart, ChartItem } from '../model/chart.ts';
import { partsOf } from '../model/code.ts';
import type { Drawing } from '../shapes/drawing.ts';
import { Label } from '../shapes/Label.tsx';
import { Pieces, placeOf, timeAt } from './Pieces.tsx';

interface Props {
  item: ChartItem;
  chart: Chart;
  drawing: Drawing;
  onShow: (at: Micros) => void;
}

/** A task, a wait or some failed requests. Pressing it opens its details. */
export function ChartItemView({ item, chart, drawing: { targets, t }, onShow }: Props): JSX.Element {
  const { id, title, pieces, lines, question, colour, hasFailed } = item;
  const [isOpen, setOpen] = useState(false);
  const span = { from: pieces[0]!.from, until: pieces.at(-1)!.until };
  const pressedAt = useRef(span.from);
  const paint = colour !== undefined && { '--paint': `var(--svc-${colour})`, '--tint': `var(--svc-${colour}-tint)` };
  const connect = (button: HTMLButtonElement | null): void => {
    if (button) button.popoverTargetElement = button.nextElementSibling;
  };
  return (
    <div class="chart-item" style={{ ...placeOf(chart, span.from, span.until), ...paint }}>
      <button
        type="button"
        ref={connect}
        class={hasFailed ? 'has-failed' : undefined}
        aria-label={[title, ...lines.map(({ text }) => text)].map((text) => partsOf(text).join('')).join('. ')}
        aria-expanded={isOpen}
        onClick={({ detail, currentTarget, clientX }) =>
          (pressedAt.current =
            detail === 0 ? Math.round((span.from + span.until) / 2) : timeAt(span, currentTarget, clientX))
        }
        {...targets.target(id)}
      >
        <Pieces pieces={pieces} within={span} />
      </button>
      <Popover class="menu-panel" isOpen={isOpen} onToggle={setOpen}>
        <section
          class="workload-details"
          role="group"
          aria-label={partsOf(title).join('')}
          onClickCapture={closeAfterChoice}
        >
          <p>
            <Label text={title} />
            {question && <WhyButton {...question} isExpected />}
          </p>
          {lines.map((line, i) => (
            <p key={i} class="chart-line">
              <Label text={line.text} />
              {line.question && <WhyButton {...line.question} isExpected />}
            </p>
          ))}
          <button type="button" class="btn s" onClick={() => onShow(pressedAt.current)}>
            {t.diagrams.showMoment}
          </button>
        </section>
      </Popover>
    </div>
  );
}
