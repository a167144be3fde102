import type { ComponentChildren, JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import type { ServiceView, View } from '../../../lab/index.ts';
import { Hex, Status, type GlyphName } from '../../controls/status.tsx';
import { viewsBySwarm } from './model/hosts.ts';
import { isUpdating, type Palette } from './model/services.ts';
import { publishedPorts } from './layers/published-ports.ts';
import { ServicePorts } from './ServicePorts.tsx';
import type { TaskRow } from './model/tasks.ts';
import { WhyButton } from '../why/WhyButton.tsx';

/** Counts the tasks that the map shows as running. `docker service ls` also counts those on lost nodes. */
function mode(service: ServiceView, tasks: readonly TaskRow[], t: Messages): string {
  const running = tasks.filter(({ serviceId, glyph }) => serviceId === service.id && glyph === 'running');
  if (service.mode === 'replicated') return fill(t.replicated, { n: `${running.length}/${service.desired}` });
  return service.mode === 'global' ? t.global : t.job;
}

/**
 * The shapes of tasks in the order of a task's life. Where several states share a shape, the word that describes them
 * all.
 */
const shapes: readonly (readonly [GlyphName, string?])[] = [
  ['pending', 'Pending'],
  ['starting', 'Starting'],
  ['running'],
  ['stopping'],
  ['complete'],
  ['failed'],
  ['rejected'],
  ['shutdown'],
  ['orphaned'],
];

/** Explains the colours and shapes that are on the map, and links to the services' ports. */
export function Legend(props: {
  view: View;
  tasks: readonly TaskRow[];
  palette: Palette;
  t: Messages;
  /** Controls for the end of its last line. */
  children?: ComponentChildren;
}): JSX.Element | null {
  const { view, tasks, palette, t, children } = props;
  const services = viewsBySwarm(view).flatMap(({ swarm }) => Object.values(swarm?.services ?? {}));
  if (services.length === 0 && tasks.length === 0 && !children) return null;
  const states = shapes.flatMap(([glyph, shared]) =>
    [...new Set(tasks.flatMap((row) => (row.glyph === glyph ? (shared ?? row.word) : [])))].map((word) => ({
      glyph,
      word,
    })),
  );
  const ports = publishedPorts(view);
  const looks = new Set(tasks.map(({ look }) => look));
  const updating = services.find(isUpdating);
  return (
    <div class={ports.length > 2 ? 'legend many-ports' : 'legend'}>
      {services.map((service) => (
        <span class="svc" key={service.id}>
          <Hex colour={palette.of(service.id)} />
          <b>{service.name}</b>
          <span class="faint">{mode(service, tasks, t)}</span>
          <WhyButton question={{ about: 'service', id: service.id }} name={service.name} />
          <ServicePorts ports={ports.filter((port) => port.service === service)} view={view} t={t} />
        </span>
      ))}
      {states.length > 0 && <span class="sep" />}
      {states.map((state) => (
        <Status key={state.word} {...state} />
      ))}
      {updating && (
        <>
          <span class="sep" />
          {(['new', 'old', 'past'] as const).map(
            (look) =>
              looks.has(look) && (
                <span class="svc" key={look}>
                  <Hex colour={palette.of(updating.id)} look={look} />
                  {{ new: t.newVersion, old: t.oldVersion, past: t.pastTask }[look]}
                </span>
              ),
          )}
        </>
      )}
      {children}
    </div>
  );
}
