import type { JSX } from 'preact';
import type { ContainerView } from '../../../lab/index.ts';
import type { Messages } from '../../words/index.ts';

/** A host's standalone containers. They have no hexagon, since the swarm doesn't manage them. */
export function Containers({ list, t }: { list: readonly ContainerView[]; t: Messages }): JSX.Element | null {
  if (list.length === 0) return null;
  return (
    <ul class="standalone">
      {list.map(({ id, name, image }) => (
        <li key={id} title={`${name} (${image})`}>
          <b class="mono clip">{name}</b> <span class="clip">{t.standalone}</span>
        </li>
      ))}
    </ul>
  );
}
