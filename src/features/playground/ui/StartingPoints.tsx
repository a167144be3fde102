import type { ComponentChildren, JSX } from 'preact';
import type { Topology } from '../../../lab/index.ts';
import type { CourseLab } from '../../../lessons/model/course-lab.ts';
import { courseLabName, startingPoints, type StartingPoint } from '../model/new-lab.ts';
import { builtInStart } from '../model/playground-address.ts';
import { playgroundWords } from '../words/index.ts';
import { useLab } from '../../../ui/lab/context.tsx';
import { addressOf } from './address.ts';
import * as css from './workbench.module.css';

interface Props {
  current: string | undefined;
  courseLab: CourseLab | undefined;
  children: ComponentChildren;
}

/** Links to the built-in labs. `children` describe the one that is open. */
export function StartingPoints({ current, courseLab, children }: Props): JSX.Element {
  const w = playgroundWords[useLab().locale];
  const names = [
    ...(courseLab?.isStartingPoint ? [courseLabName] : []),
    ...Object.keys(startingPoints),
  ] as StartingPoint[];
  return (
    <section>
      <h2>{w.startingPointsTitle}</h2>
      <ul class={css.startingPoints}>
        {names.map((name) => (
          <li key={name}>
            <a href={addressOf(name)} aria-current={name === current ? 'page' : undefined}>
              <HostDots topology={builtInStart(name, courseLab)!.header.topology} />
              {w.startingPoints[name].name}
            </a>
          </li>
        ))}
      </ul>
      {children}
    </section>
  );
}

/** A hexagon for each host, dark for managers. */
function HostDots({ topology: { hosts, swarm = [] } }: { topology: Topology }): JSX.Element {
  return (
    <span class={css.dots} aria-hidden="true">
      {hosts.map(({ name }) => (
        <i
          key={name}
          class={name === swarm[0] || (swarm.includes(name) && name.includes('manager')) ? css.manager : ''}
        />
      ))}
    </span>
  );
}
