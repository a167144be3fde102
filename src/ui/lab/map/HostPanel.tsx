import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import type { View } from '../../../lab/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { Glyph, Status } from '../../controls/status.tsx';
import { faultWords, isCut } from './model/faults.ts';
import type { HostRow } from './model/hosts.ts';
import { fold } from './model/tasks.ts';
import type { Palette } from './model/services.ts';
import type { PathStop } from './model/request-path.ts';
import { useLab } from '../context.tsx';
import { ShortName } from './ShortName.tsx';
import { Containers } from './Containers.tsx';
import { HostControls } from './HostControls.tsx';
import { PastTasks } from './PastTasks.tsx';
import { PathWires, Pins } from './RequestPath.tsx';
import type { MapMarks } from './layers/marks.tsx';
import type { KeyboardTargets } from './keyboard.ts';
import { TaskItem } from './TaskItem.tsx';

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
  const { rows, hidden } = fold(tasks);
  const present = tasks.filter(({ look }) => look !== 'past').length;
  const off = trouble === 'poweredOff' || trouble === 'engineStopped';
  const kind = ['host', status?.glyph === 'down' && 'down', off && 'off', availability?.glyph && 'drain'];
  return (
    <div class={`cable ${host.powered ? '' : 'off'} ${cut ? 'cut' : ''} ${onPath ? 'on' : ''}`}>
      <section class={kind.filter(Boolean).join(' ')} aria-label={name}>
        <header>
          <h3 class="grow" aria-label={name} {...targets.target(name)}>
            <ShortName name={name} prefix={row.prefix} />
          </h3>
          {manager && (
            <span
              class={`badge line ${manager.glyph === 'unreachable' ? 'warn' : ''}`}
              title={manager.word}
              style={{ '--letters': name.length + manager.word.length }}
            >
              <Glyph name={manager.glyph} />
              <span class="word">{manager.word}</span>
            </span>
          )}
        </header>
        <div class="meta">
          <span class="mono">.{row.address.split('.').at(-1)}</span>
          <Pins path={path} of={(stop) => stop.host === name && stop.taskId === undefined} />
          <span class="grow" />
          {status ? (
            <Status {...status} />
          ) : (
            <span class="faint">{host.swarm.state === 'active' ? t.separateSwarm : t.notInSwarm}</span>
          )}
          {availability &&
            (availability.glyph ? (
              <Status glyph={availability.glyph} word={availability.word} />
            ) : (
              <span class="faint">{availability.word}</span>
            ))}
        </div>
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
            {(unfolded ? tasks : rows).map((each) => (
              <TaskItem
                key={each.id}
                row={each}
                colour={palette.of(each.serviceId)}
                t={t}
                targets={targets}
                isNew={each.look !== 'past' && isNew(each.id)}
                path={path}
                networks={view.swarm?.networks}
                place={marks?.taskClass(each)}
              />
            ))}
            {hidden > 0 && (
              <li>
                <PastTasks
                  n={hidden}
                  open={unfolded}
                  onToggle={() => setUnfolded(!unfolded)}
                  t={t}
                  target={targets.target(`past ${name}`)}
                />
              </li>
            )}
          </ul>
        )}
        <Containers list={row.containers} t={t} />
        {marks?.openPorts(name)}
        <footer>
          <span class={`grow clip ${trouble ? 'trouble' : 'count'}`}>
            {trouble ? t[trouble] : tasks.length > 0 ? fill(t.tasks, { n: present }) : ''}
          </span>
          <HostControls row={row} view={view} t={t} />
        </footer>
      </section>
      <PathWires path={path} view={view} host={name} />
    </div>
  );
}
