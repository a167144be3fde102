import type { JSX } from 'preact';
import { Hex, Status, type GlyphName, type HexProps } from '../../controls/status.tsx';
import type { HostRow } from './model/hosts.ts';
import { sharedPrefixes } from './model/names.ts';
import { Nameplate } from './Nameplate.tsx';
import * as css from './host.module.css';
import * as workloadsCss from './shapes/workloads.module.css';

export interface StillHost {
  readonly name: string;
  readonly crown?: HostRow['manager'];
  readonly state?: { readonly glyph: GlyphName; readonly word: string } | undefined;
  readonly isOff?: boolean;
  readonly tasks?: readonly (HexProps & { readonly name: string; readonly word: string })[];
  /** Follows the tasks. */
  readonly note?: string | undefined;
}

/** Hosts and their tasks where there's no lab yet: on a poster, or while the emulator starts. It goes inside a `.map`. */
export function StillHosts({ hosts }: { hosts: readonly StillHost[] }): JSX.Element {
  const prefixes = sharedPrefixes(hosts.map(({ name }) => name));
  return (
    <div class={css.hosts} style={{ '--longest': Math.max(...hosts.map(({ name }) => name.length)) }}>
      {hosts.map(({ name, crown, state, isOff, tasks = [], note }) => (
        <section
          key={name}
          role="group"
          class={[css.host, isOff && css.off, state?.glyph === 'down' && css.down].filter(Boolean).join(' ')}
          aria-label={name}
        >
          <div class={css.hostTop}>
            <header role="none">
              <Nameplate {...{ name, crown }} prefix={prefixes.get(name)} />
              <div class={css.hostState}>{state && <Status {...state} />}</div>
            </header>
          </div>
          <div class={css.hostBody}>
            <div class={`${css.tier} ${css.bay}`}>
              <ul class={workloadsCss.cells}>
                {tasks.map((task, i) => (
                  <li key={i} class={workloadsCss.figure} title={`${task.name} ${task.word}`}>
                    <Hex {...task} />
                    <span class={workloadsCss.who}>
                      <b class="mono">{task.name}</b>
                      <span class={task.look === 'new' ? 'vh' : workloadsCss.word}>{task.word}</span>
                    </span>
                  </li>
                ))}
                {note && <li class="faint">{note}</li>}
              </ul>
            </div>
          </div>
        </section>
      ))}
    </div>
  );
}
