import { Fragment, type ComponentChildren, type JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import type { SwarmNetworkView } from '../../../lab/index.ts';
import { lazy } from '../../controls/lazy.tsx';
import { Hex, Status } from '../../controls/status.tsx';
import { shortImageName } from './model/services.ts';
import type { TaskRow } from './model/tasks.ts';
import type { KeyboardTargets } from './keyboard.ts';
import { aboutTask } from '../why/subjects.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { briefError } from './brief-error.ts';

const TaskDetails = lazy(() => import('./TaskDetails.tsx'));

/** A task in the list of its host: hexagon, name, image and state; its details when opened. */
export function TaskItem(props: {
  row: TaskRow;
  colour: number;
  t: Messages;
  targets: KeyboardTargets;
  isNew: boolean;
  /** Whether it's a past task directly below the one that replaced it. */
  isReplacedAbove: boolean;
  /** Takes the place of the image. */
  note: string | undefined;
  /** The networks of its swarm, by ID. */
  networks: Readonly<Record<string, SwarmNetworkView>> | undefined;
  children: ComponentChildren;
}): JSX.Element {
  const { row, colour, t, targets, isNew, isReplacedAbove, note, networks, children } = props;
  const { task } = row;
  // A task that is being replaced may still be answering requests.
  const look = row.glyph === 'stopping' ? 'old' : row.look;
  const open = targets.open.value === row.id;
  const { repository, tag } = shortImageName(row.image);
  return (
    <li class={isNew ? 'arrived' : undefined} style={{ '--t': `var(--svc-${colour}-tint)` }}>
      <button
        type="button"
        class={look === 'past' ? 'cell past' : 'cell'}
        aria-label={`${row.name} ${note ?? row.image} ${row.word}`}
        title={`${row.name} ${row.word}`}
        data-anchor={row.id}
        style={{
          '--letters':
            Math.max(row.name.length + (isReplacedAbove ? 3 : 0), Math.min((note ?? row.image).length, 14)) +
            row.word.length,
        }}
        aria-expanded={open}
        {...targets.target(row.id)}
        onClick={() => targets.toggle(row.id)}
      >
        <Hex colour={colour} label={row.label} look={look} />
        <span class="who">
          <b>
            {isReplacedAbove && '\\_\u00a0'}
            {row.name.split(/(?<=[-_])/).map((part, i) => (
              <Fragment key={i}>
                {i > 0 && <wbr />}
                {part}
              </Fragment>
            ))}
          </b>
          {note === undefined ? (
            <i title={row.image}>
              <span class="clip">{repository}</span>
              <span class="clip tag">{tag}</span>
            </i>
          ) : (
            <i class="note">{note}</i>
          )}
        </span>
        <Status glyph={row.glyph} word={row.word} />
      </button>
      {task && task.error !== '' && !open && <p class="why">{briefError(task.error)}</p>}
      {children}
      {open && <WhyButton {...aboutTask(row)} isExpected />}
      {task && open && <TaskDetails task={task} networks={networks} t={t} />}
    </li>
  );
}
