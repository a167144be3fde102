import type { JSX } from 'preact';
import { hostStates, presentTasks } from './dense-map.ts';
import type { HostRow } from '../model/hosts.ts';
import { isTroubled } from './problems.ts';
import type { Palette } from '../model/services.ts';
import { fill, type Messages } from '../../../words/index.ts';
import { Glyph, Hex, Status, statusColor } from '../../../controls/status.tsx';
import { useStage } from '../../context.tsx';
import { pointerFor } from '../use-pointer.ts';
import { ShortName } from '../ShortName.tsx';
import type { KeyboardTargets } from '../keyboard.ts';
import { WhyPins } from '../../why/WhyPins.tsx';
import * as css from './dense-map.module.css';
import * as statusCss from '../../../controls/status.module.css';

interface Props {
  row: HostRow;
  /** The error of each task that fails, by ID. */
  errors: ReadonlyMap<string, string>;
  /** The IDs of the tasks that match the filter. */
  matching: ReadonlySet<string>;
  palette: Palette;
  targets: KeyboardTargets;
  t: Messages;
  /** The host's name for screen readers, with `{host}` and the number of tasks `{n}`. */
  label: string;
  isChosen: boolean;
  /** Whether tasks are drawn as their states, instead of in their services' colours. */
  isStateOnly: boolean;
  /** Called when the host or one of its tasks gets the focus. */
  onChoose: (taskId?: string) => void;
  /** Called when the host's name is pressed. */
  onOpen: () => void;
}

/** A host among many: its name, a hexagon for each task, and a word for each unusual state. */
export function Tile(props: Props): JSX.Element {
  const { row, errors, matching, palette, targets, t, label, isChosen, isStateOnly, onChoose, onOpen } = props;
  const { name, status, availability, manager, trouble } = row;
  const tasks = presentTasks([row]);
  const { pointed } = useStage();
  const troubled = isTroubled(row);
  const states = hostStates(row);
  const kinds = [css.tile, troubled && css.down, availability?.glyph && css.drain, isChosen && css.chosen];
  const words = [manager?.word, status?.word, availability?.glyph && availability.word, trouble && t[trouble]];
  const choose = (id: string, taskId?: string) => {
    const target = targets.target(id);
    const onFocus = (): void => {
      target.onFocus();
      onChoose(taskId);
    };
    return { ...target, onFocus };
  };
  return (
    <div role="group" class={kinds.filter(Boolean).join(' ')} aria-label={name}>
      <button
        type="button"
        class={css.name}
        data-problem={troubled || undefined}
        {...choose(name)}
        {...pointerFor(pointed, { kind: 'node', key: name })}
        // Safari gives no focus to a button that is clicked.
        onClick={() => {
          onChoose();
          onOpen();
        }}
      >
        <ShortName
          name={name}
          prefix={row.prefix}
          label={[fill(label, { host: name, n: tasks.length }), ...words].filter(Boolean).join(', ')}
        />
        <span class={css.role}>{manager && <Glyph name={manager.glyph} />}</span>
      </button>
      <span class={css.tasks}>
        {tasks.map((task) => {
          const fails = errors.has(task.id);
          const about = `${task.name} ${task.image} ${task.word} ${errors.get(task.id) ?? ''}`.trim();
          return (
            <button
              type="button"
              key={task.id}
              class={`${css.task} ${matching.has(task.id) ? '' : css.aside}`}
              title={about}
              aria-label={about}
              data-problem={fails || undefined}
              {...choose(task.id, task.id)}
              {...pointerFor(
                pointed,
                { kind: 'task', key: task.id },
                task.task && { kind: 'service', key: task.task.serviceName },
              )}
              onClick={() => onChoose(task.id)}
            >
              {fails ? (
                <Glyph name="failed" />
              ) : isStateOnly ? (
                <span class={`${statusCss.st} ${statusColor(task.glyph)}`}>
                  <Glyph name={task.glyph} />
                </span>
              ) : (
                <Hex colour={palette.of(task.serviceId)} look={task.look} />
              )}
            </button>
          );
        })}
      </span>
      {(states.length > 0 || trouble) && (
        <span class={css.states}>
          {states.map((state) => (
            <Status key={state.word} {...state} />
          ))}
          {trouble && status?.glyph !== 'down' && (
            <span class={`${statusCss.st} ${statusCss.stDown}`}>{t[trouble]}</span>
          )}
        </span>
      )}
      <WhyPins host={name} />
    </div>
  );
}
