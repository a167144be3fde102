import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import type { View } from '../../../lab/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { Glyph, Status } from '../../controls/status.tsx';
import { faultWords, isCut } from './model/faults.ts';
import type { HostRow } from './model/hosts.ts';
import { fold, followsReplacement, type TaskRow } from './model/tasks.ts';
import type { Palette } from './model/services.ts';
import type { PathStop } from './model/request-path.ts';
import { useLab } from '../context.tsx';
import { useFoldClock } from './fold-clock.ts';
import { ShortName } from './ShortName.tsx';
import { Containers } from './Containers.tsx';
import { HostAddress } from './HostAddress.tsx';
import { HostControls } from './HostControls.tsx';
import { PastTasks } from './PastTasks.tsx';
import { PathWires, Pins } from './RequestPath.tsx';
import type { MapMarks } from './layers/marks.tsx';
import type { KeyboardTargets } from './keyboard.ts';
import { TaskItem } from './TaskItem.tsx';
import { aboutHost, WhyButton } from '../why/WhyButton.tsx';
import { WhyPins } from '../why/WhyPins.tsx';

interface Props {
  row: HostRow;
  view: View;
  palette: Palette;
  targets: KeyboardTargets;
  t: Messages;
  /** Whether a task has just appeared. */
  isNew: (taskId: string) => boolean;
  /** The path of the traced request, up to the hop that the animation has reached. */
  path: readonly PathStop[];
  marks: MapMarks | undefined;
}

/** One host: its state and role in the swarm, its tasks with their history, and its buttons. */
export function HostPanel({ row, view, palette, targets, t, isNew, path, marks }: Props): JSX.Element {
  const isPreparing = useLab().lab.phase.is === 'preparing';
  const { name, host, node, status, availability, manager, trouble, tasks } = row;
  const [unfolded, setUnfolded] = useState(false);
  const cut = isCut(view, name);
  const faults = faultWords(view, name, cut, t);
  const onPath = path.some((stop) => stop.host === name);
  const { rows, history } = fold(tasks, useFoldClock(view, tasks));
  const off = trouble === 'poweredOff' || trouble === 'engineStopped';
  const isIdle = rows.every(({ look }) => look === 'past') && Object.keys(view.swarm?.services ?? {}).length > 0;
  const kind = [
    'host',
    status?.glyph === 'down' && 'down',
    off && 'off',
    availability?.glyph && 'drain',
    node && isIdle && 'idle',
  ];
  const item = (task: TaskRow, above?: TaskRow): JSX.Element => (
    <TaskItem
      key={task.id}
      row={task}
      colour={palette.of(task.serviceId)}
      isNew={task.look !== 'past' && isNew(task.id)}
      isReplacedAbove={followsReplacement(task, above)}
      networks={view.swarm?.networks}
      place={marks?.taskClass(task)}
      {...{ t, targets, path }}
    />
  );
  return (
    <div class={`cable ${host.powered ? '' : 'off'} ${cut ? 'cut' : ''} ${onPath ? 'on' : ''}`}>
      <section class={kind.filter(Boolean).join(' ')} aria-label={name}>
        <header>
          <h3 aria-label={name} {...targets.target(name)}>
            <ShortName name={name} prefix={row.prefix} />
          </h3>
          <Pins path={path} of={(stop) => stop.host === name && stop.taskId === undefined} />
          {manager && (
            <span
              class={`st role ${manager.glyph}`}
              title={manager.word}
              style={{ '--letters': name.length + manager.word.length - 2 }}
            >
              <Glyph name={manager.glyph} />
              <span class="word">{manager.word}</span>
            </span>
          )}
          {status ? (
            <Status {...status} />
          ) : (
            <span class="faint">{host.swarm.state === 'active' ? t.separateSwarm : t.notInSwarm}</span>
          )}
          <WhyButton {...aboutHost(row)} />
        </header>
        <WhyPins host={name} />
        {(trouble ?? availability?.glyph) && (
          <div class="meta">
            {trouble && <span class="trouble">{t[trouble]}</span>}
            {availability?.glyph && <Status glyph={availability.glyph} word={availability.word} />}
          </div>
        )}
        {faults.length > 0 && (
          <ul class="faulty" aria-label={fill(t.faultsOf, { host: name })}>
            {faults.map((words) => (
              <li key={words}>
                <Icon name="faults" size={12} />
                {words}
              </li>
            ))}
          </ul>
        )}
        {tasks.length === 0 ? (
          <p class="none grow">{node ? (isPreparing ? t.starting : t.noTasks) : ''}</p>
        ) : (
          <ul class="cells">
            {rows.map((each, i) => item(each, rows[i - 1]))}
            {history.length > 0 && (
              <li class="past-tasks">
                <PastTasks
                  n={history.length}
                  open={unfolded}
                  onToggle={() => setUnfolded(!unfolded)}
                  t={t}
                  target={targets.target(`past ${name}`)}
                />
                {unfolded && <ul>{history.map((each) => item(each))}</ul>}
              </li>
            )}
          </ul>
        )}
        <Containers list={row.containers} t={t} />
        {marks?.openPorts(name)}
        <footer>
          <HostAddress address={row.address} />
          <HostControls row={row} view={view} t={t} />
        </footer>
      </section>
      <PathWires path={path} view={view} host={name} />
    </div>
  );
}
