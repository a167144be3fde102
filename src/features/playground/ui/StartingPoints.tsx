import type { ComponentChildren, JSX } from 'preact';
import type { Topology } from '../../../lab/index.ts';
import { startingPoints, type StartingPoint } from '../model/new-lab.ts';
import { playgroundWords } from '../words/index.ts';
import { useLab } from '../../../ui/lab/context.tsx';
import { addressOf } from './address.ts';

/** Links to the built-in labs. `children` describe the one that is open. */
export function StartingPoints(props: { current: string | undefined; children: ComponentChildren }): JSX.Element {
  const w = playgroundWords[useLab().locale];
  return (
    <section>
      <h2>{w.startingPointsTitle}</h2>
      <ul class="starting-points">
        {(Object.keys(startingPoints) as StartingPoint[]).map((name) => (
          <li key={name}>
            <a href={addressOf(name)} aria-current={name === props.current ? 'page' : undefined}>
              <HostDots topology={startingPoints[name]().header.topology} />
              {w.startingPoints[name].name}
            </a>
          </li>
        ))}
      </ul>
      {props.children}
    </section>
  );
}

/** A hexagon for each host, dark for managers. */
function HostDots({ topology: { hosts, swarm = [] } }: { topology: Topology }): JSX.Element {
  return (
    <span class="dots" aria-hidden="true">
      {hosts.map(({ name }) => (
        <i key={name} class={swarm.includes(name) && name.includes('manager') ? 'manager' : ''} />
      ))}
    </span>
  );
}
