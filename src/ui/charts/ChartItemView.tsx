import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { closeAfterChoice } from '../controls/MoreMenu.tsx';
import { Popover } from '../controls/Popover.tsx';
import { WhyButton } from '../lab/why/WhyButton.tsx';
import type { Chart, ChartControls, ChartItem } from './chart.ts';
import { Commands } from '../lab/map/Commands.tsx';
import { partsOf } from '../lab/map/model/code.ts';
import { Label } from '../lab/map/shapes/Label.tsx';
import { paintOf, Pieces, placeOf, timeAt } from './Pieces.tsx';
import { usePointer } from '../lab/map/use-pointer.ts';
import { connectPopover } from '../lab/map/shapes/ThingButton.tsx';
import * as css from './chart.module.css';
import * as moreMenuCss from '../controls/more-menu.module.css';
import * as workloadMarksCss from '../lab/map/shapes/workload-marks.module.css';

interface Props {
  item: ChartItem;
  chart: Chart;
  controls: ChartControls;
}

/** A task, a wait or some failed requests. Pressing it opens its details. */
export function ChartItemView({ item, chart, controls: { targets, show, showMoment } }: Props): JSX.Element {
  const { id, title, pieces, lines, question, colour, hasFailed } = item;
  const [isOpen, setOpen] = useState(false);
  const span = { from: pieces[0]!.from, until: pieces.at(-1)!.until };
  const pointer = usePointer(item.thing);
  const pressedAt = useRef(span.from);
  return (
    <div class={css.chartItem} style={{ ...placeOf(chart, span.from, span.until), ...paintOf(colour) }}>
      <button
        type="button"
        ref={connectPopover}
        class={hasFailed ? css.hasFailed : undefined}
        aria-label={[title, ...lines.map(({ text }) => text)].map((text) => partsOf(text).join('')).join('. ')}
        aria-expanded={isOpen}
        onClick={({ detail, currentTarget, clientX }) =>
          (pressedAt.current =
            detail === 0 ? Math.round((span.from + span.until) / 2) : timeAt(span, currentTarget, clientX))
        }
        {...targets.target(id)}
        {...pointer}
      >
        <Pieces pieces={pieces} within={span} />
      </button>
      <Popover class={moreMenuCss.menuPanel} isOpen={isOpen} onToggle={setOpen}>
        <section
          class={workloadMarksCss.workloadDetails}
          role="group"
          aria-label={partsOf(title).join('')}
          onClickCapture={closeAfterChoice}
        >
          <p>
            <Label text={title} />
            {question && <WhyButton {...question} isExpected />}
          </p>
          {lines.map((line, i) => (
            <p key={i} class={css.chartLine}>
              <Label text={line.text} />
              {line.question && <WhyButton {...line.question} isExpected />}
            </p>
          ))}
          <button type="button" class="btn s" onClick={() => show(pressedAt.current)}>
            {showMoment}
          </button>
          {item.thing && <Commands thing={item.thing} />}
        </section>
      </Popover>
    </div>
  );
}
