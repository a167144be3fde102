import type { JSX } from 'preact';
import type { View } from '../../../../lab/index.ts';
import { isOn, shownNetwork } from './networks.ts';
import { portsByHost } from './published-ports.ts';
import type { Palette } from '../model/services.ts';
import type { TaskRow } from '../model/tasks.ts';
import type { MapLayers } from './map-layers.ts';
import { fill, type Messages } from '../../../words/index.ts';
import { Hex } from '../../../controls/status.tsx';

/** What the layers add to the map's hosts and tasks. */
export interface MapMarks {
  /** A task's class while those of a network stand out: `joined` for these, `aside` for the others. */
  taskClass: (task: TaskRow) => string;
  /** The published ports that are open on a host, with their services. */
  openPorts: (host: string) => JSX.Element | undefined;
  /** Their numbers alone. */
  portNumbers: (host: string) => JSX.Element | undefined;
}

export function marksOf({ shown, network: chosen }: MapLayers, view: View, palette: Palette, t: Messages): MapMarks {
  const layers = shown.value;
  const network = layers.includes('networks') ? shownNetwork(view, chosen.value) : undefined;
  const ports = layers.includes('ports') ? portsByHost(view) : {};
  return {
    taskClass: (task) => (network === undefined ? '' : isOn(task, network) ? 'joined' : 'aside'),
    openPorts: (host) =>
      ports[host] && (
        // Dashed: the host passes connections on to another one. Struck out: no task runs that could answer.
        <ul class="open-ports" aria-label={fill(t.layers.portsOf, { host })}>
          {ports[host].map(({ serviceId, name, number, hasTask, isServed }) => (
            <li key={`${serviceId} ${number}`} class={isServed ? (hasTask ? undefined : 'passed') : 'unserved'}>
              <Hex colour={palette.of(serviceId)} look={isServed ? 'new' : 'past'} />
              <b>{number}</b> <span class="clip">{name}</span>
            </li>
          ))}
        </ul>
      ),
    portNumbers: (host) =>
      ports[host] && <span class="open-ports clip">{ports[host].map(({ number }) => number).join(' ')}</span>,
  };
}
