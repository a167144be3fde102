import { useState } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import type { View } from '../../../lab/index.ts';
import { Status } from '../../controls/status.tsx';
import { faultWords } from './model/faults.ts';
import { hostRows, viewsBySwarm, type HostRow } from './model/hosts.ts';
import { fold, followsReplacement, stateWord, withoutNode, type TaskRow } from './model/tasks.ts';
import { containerWorkload } from './model/workloads.ts';
import { HostAction, HostMenu } from './HostControls.tsx';
import { PastTasks } from './PastTasks.tsx';
import { QuorumStrip } from './Strips.tsx';
import { useFoldClock } from './fold-clock.ts';
import type { Palette } from './model/services.ts';
import { VisitorStrip } from './visitors/VisitorStrip.tsx';
import { aboutTask } from '../why/subjects.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { useLab } from '../context.tsx';
import { hidesTrouble } from '../diagrams/withheld.ts';
import { withoutTaskErrors, withoutTrouble } from '../hidden-causes.ts';
import { WhyPins } from '../why/WhyPins.tsx';
import * as css from './cluster-table.module.css';

/** The cluster as a table: the same rows as on the map, in the same order and the same words. */
export default function ClusterTable(props: { view: View; palette: Palette; t: Messages }): JSX.Element {
  const { palette, t } = props;
  const page = useLab();
  const { why, diagrams } = page;
  const view = diagrams.hidesCause.value ? withoutTaskErrors(props.view) : props.view;
  const hosts = hidesTrouble(page) ? hostRows(view, t).map(withoutTrouble) : hostRows(view, t);
  const services = viewsBySwarm(view).flatMap(({ swarm }) => Object.values(swarm?.services ?? {}));
  const waiting = viewsBySwarm(view).flatMap((each) => withoutNode(each, t));
  return (
    <div class={css.clusterTable}>
      <VisitorStrip {...{ view, palette, t }} />
      <QuorumStrip view={view} t={t} />
      <table class={css.dataTable}>
        <caption>{t.tableCaption}</caption>
        <thead>
          <tr>
            {[t.node, t.task, t.image, t.state, t.desired, t.error].map((word) => (
              <th key={word} scope="col">
                {word}
              </th>
            ))}
          </tr>
        </thead>
        {waiting.length > 0 && <Group name="—" state={t.unassigned} tasks={waiting} view={view} t={t} />}
        {hosts.map((row) => (
          <Group key={row.name} name={row.name} state={wordsOf(view, row, t)} tasks={row.tasks} view={view} t={t}>
            <div class={css.controls}>
              <HostAction row={row} t={t} />
              <HostMenu row={row} t={t} />
              <WhyPins host={row.name} />
            </div>
          </Group>
        ))}
      </table>
      {why.isOffered.value && (
        <p class={css.tableServices} data-control="why">
          {services.map(({ id, name }) => (
            <span key={id}>
              <b class="mono">{name}</b>
              <WhyButton question={{ about: 'service', id }} name={name} />
            </span>
          ))}
        </p>
      )}
    </div>
  );
}

/** A host's state and faults, in the words of the map. */
function wordsOf(
  view: View,
  { name, node, apart, manager, status, availability, trouble }: HostRow,
  t: Messages,
): string {
  return [
    apart && t.separateSwarm,
    manager?.word,
    status?.word ?? (!node && t.notInSwarm),
    availability?.word,
    trouble && t[trouble],
    ...faultWords(view, name, t),
  ]
    .filter(Boolean)
    .join(' · ');
}

/** A host's tasks and standalone containers, or the tasks that no host has. */
function Group(props: {
  name: string;
  state: string;
  tasks: readonly TaskRow[];
  view: View;
  t: Messages;
  children?: ComponentChildren;
}): JSX.Element {
  const { name, state, tasks, view, t, children } = props;
  const [unfolded, setUnfolded] = useState(false);
  const { rows, history } = fold(tasks, useFoldClock(view, tasks));
  const standalone = Object.values(view.containers).filter(({ host, taskId }) => host === name && !taskId);
  return (
    <tbody>
      <tr>
        <th scope="rowgroup">{name}</th>
        <td colSpan={5}>
          {state}
          {children}
        </td>
      </tr>
      {rows.map((row, i) => (
        <TaskRowView key={row.id} row={row} above={rows[i - 1]} />
      ))}
      {standalone.map(containerWorkload).map((each) => (
        <tr key={each.id}>
          <td />
          <td class="mono">{each.name}</td>
          <td class="mono">{each.image}</td>
          <td>
            <Status glyph={each.glyph} word={each.word} />
          </td>
          <td colSpan={2} class="faint">
            {view.swarm && t.standalone}
          </td>
        </tr>
      ))}
      {history.length > 0 && (
        <tr>
          <td />
          <td colSpan={5}>
            <PastTasks n={history.length} open={unfolded} onToggle={() => setUnfolded(!unfolded)} t={t} />
          </td>
        </tr>
      )}
      {unfolded && history.map((row) => <TaskRowView key={row.id} row={row} />)}
    </tbody>
  );
}

function TaskRowView({ row, above }: { row: TaskRow; above?: TaskRow | undefined }): JSX.Element {
  return (
    <tr>
      <td />
      <td class="mono">
        {followsReplacement(row, above) && '\\_ '}
        {row.name}
      </td>
      <td class="mono">{row.image}</td>
      <td>
        <Status glyph={row.glyph} word={row.word} /> <WhyButton {...aboutTask(row)} />
      </td>
      <td>{row.task && stateWord(row.task.desiredState)}</td>
      <td class="mono">{row.task?.error}</td>
    </tr>
  );
}
