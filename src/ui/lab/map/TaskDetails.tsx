import type { JSX } from 'preact';
import type { SwarmNetworkView, TaskView } from '../../../lab/index.ts';
import { stateWord } from './model/tasks.ts';
import type { Messages } from '../../words/index.ts';

const short = (id: string): string => id.slice(0, 12);

/** What the map tells about an opened task. */
export default function TaskDetails(props: {
  task: TaskView;
  /** The networks of its swarm, by ID. */
  networks: Readonly<Record<string, SwarmNetworkView>> | undefined;
  t: Messages;
}): JSX.Element {
  const { task, networks = {}, t } = props;
  return (
    <dl class="about">
      <dt>ID</dt>
      <dd>{short(task.id)}</dd>
      <dt>{t.desired}</dt>
      <dd>{stateWord(task.desiredState)}</dd>
      <dt>{t.message}</dt>
      <dd>{task.message}</dd>
      {task.error !== '' && (
        <>
          <dt>{t.error}</dt>
          <dd>{task.error}</dd>
        </>
      )}
      {task.containerId !== undefined && (
        <>
          <dt>{t.container}</dt>
          <dd>{short(task.containerId)}</dd>
        </>
      )}
      {task.networks.length > 0 && (
        <>
          <dt>{t.diagrams.names.networks}</dt>
          {task.networks.map(({ networkId, addresses: [address = ''] }) => (
            <dd key={networkId}>
              {networks[networkId]?.name} {address.replace(/\/.*/, '')}
            </dd>
          ))}
        </>
      )}
    </dl>
  );
}
