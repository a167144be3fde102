import { useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { HostRow } from '../../../derived/hosts.ts';
import { failingTasks, isTroubled } from '../../../derived/problems.ts';
import type { PathStop } from '../../../derived/request-path.ts';
import type { Palette } from '../../../derived/services.ts';
import type { TaskRow } from '../../../derived/tasks.ts';
import { useLab } from '../context.tsx';
import { denseMapWords } from '../../../words/sections.ts';
import { fill, type Messages } from '../../../words/index.ts';
import { Glyph, Hex } from '../../status.tsx';
import { HostName } from './HostName.tsx';
import { HostPanel } from './HostPanel.tsx';
import type { MapMarks } from './layers/marks.tsx';
import { createKeyboardTargets, type KeyboardTargets } from './keyboard.ts';

interface Props {
  rows: readonly HostRow[];
  palette: Palette;
  targets: KeyboardTargets;
  t: Messages;
  isNew: (taskId: string) => boolean;
  path: readonly PathStop[];
  marks: MapMarks | undefined;
}

/**
 * Many hosts as tiles, with a hexagon for each task, so that all are in view. The host with the focus is shown as a whole
 * below them.
 */
export default function DenseHosts(props: Props): JSX.Element {
  const { rows, palette, targets, t, isNew, path, marks } = props;
  const w = denseMapWords[useLab().locale];
  const tiles = useRef<HTMLDivElement>(null);
  const [detail] = useState(() => createKeyboardTargets(''));
  const [chosen, setChosen] = useState('');
  const row = rows.find(({ name }) => name === chosen) ?? rows[0];
  const failing = failingTasks(rows);
  const problems = failing.size + rows.filter(isTroubled).length;
  const next = (): void => {
    const all = [...tiles.current!.querySelectorAll<HTMLElement>('[data-problem]')];
    const here = all.indexOf(document.activeElement as HTMLElement);
    all[(here + 1) % all.length]?.focus();
  };
  return (
    // The arrow keys move between the elements inside; the tiles themselves take no focus.
    // eslint-disable-next-line jsx-a11y-x/no-static-element-interactions
    <div
      class="dense"
      onKeyDown={(event) => {
        // The key's place, because it gives another letter while one writes Hangul.
        if (event.code !== 'KeyN' || event.altKey || event.ctrlKey || event.metaKey) return;
        event.preventDefault();
        next();
      }}
    >
      <p class="row">
        <span class="grow mute">{w.help}</span>
        <button type="button" class="btn s" aria-disabled={problems === 0} onClick={next}>
          {problems === 0 ? w.none : fill(w.problems, { n: problems })}
          {problems > 0 && (
            <>
              <span class="vh">{w.next}</span> <kbd>N</kbd>
            </>
          )}
        </button>
      </p>
      <div class="tiles" ref={tiles}>
        {rows.map((each) => (
          <Tile
            key={each.name}
            {...{ row: each, failing, palette, targets, w, marks }}
            chosen={each === row}
            onChoose={() => setChosen(each.name)}
          />
        ))}
      </div>
      {row && (
        // eslint-disable-next-line jsx-a11y-x/no-static-element-interactions
        <div
          class="hosts one"
          onKeyDown={(event) => {
            detail.onKeyDown(event);
            event.stopPropagation();
          }}
        >
          <HostPanel {...{ row, view: row.view, palette, targets: detail, t, isNew, path, marks }} key={row.name} />
        </div>
      )}
    </div>
  );
}

function Tile(props: {
  row: HostRow;
  failing: ReadonlySet<string>;
  palette: Palette;
  targets: KeyboardTargets;
  w: (typeof denseMapWords)['ko' | 'en'];
  marks: MapMarks | undefined;
  chosen: boolean;
  onChoose: () => void;
}): JSX.Element {
  const { row, failing, palette, targets, w, marks, chosen, onChoose } = props;
  const { name, status, availability, manager, tasks } = row;
  const present = tasks.filter(({ look }) => look !== 'past');
  const troubled = isTroubled(row);
  const kinds = ['tile', troubled && 'down', availability?.glyph && 'drain', chosen && 'chosen'];
  return (
    <div role="group" class={kinds.filter(Boolean).join(' ')} aria-label={name} onFocusCapture={onChoose}>
      <button
        type="button"
        class="name"
        aria-label={`${fill(w.tasks, { host: name, n: present.length })} ${status?.word ?? ''}`}
        data-problem={troubled || undefined}
        {...targets.target(name)}
      >
        <HostName name={name} />
        {troubled ? <Glyph name="down" /> : manager && <Glyph name={manager.glyph} />}
      </button>
      <span class="tasks">
        {present.map((task) => (
          <TaskCell
            key={task.id}
            {...{ task, targets }}
            colour={palette.of(task.serviceId)}
            failing={failing.has(task.id)}
            place={marks?.taskClass(task)}
          />
        ))}
      </span>
      {marks?.portNumbers(name)}
    </div>
  );
}

function TaskCell(props: {
  task: TaskRow;
  colour: number;
  failing: boolean;
  place: string | undefined;
  targets: KeyboardTargets;
}): JSX.Element {
  const { task, colour, failing, place = '', targets } = props;
  return (
    <button
      type="button"
      class={`task ${place}`}
      title={`${task.name} ${task.word}`}
      aria-label={`${task.name} ${task.image} ${task.word}`}
      data-problem={failing || undefined}
      {...targets.target(task.id)}
    >
      <Hex colour={colour} look={task.look} failed={failing} />
    </button>
  );
}
