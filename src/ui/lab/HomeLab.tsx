import { useEffect, useRef } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import { fill, type Locale } from '../words/index.ts';
import type { HostSpec } from '../../lab/index.ts';
import { LiveRegion } from './LiveRegion.tsx';
import { Shortcuts } from './Shortcuts.tsx';
import { Terminals } from './terminal/Terminals.tsx';
import { Tip } from './terminal/Tip.tsx';
import { TimeBar } from './time/TimeBar.tsx';
import { UpperPanes } from './UpperPanes.tsx';
import { Icon } from '../controls/icons.tsx';
import { ShareLab } from '../sharing/ShareLab.tsx';
import { island, LabPlaceholder, useLab } from './context.tsx';

/** Removes the newest container on a host. The swarm replaces it. */
const endOne = 'docker rm -f $(docker ps -q | head -n 1)';
const suggestions = ['docker service ps web', 'docker service scale web=9'] as const;

interface Props {
  locale: Locale;
  hosts: readonly HostSpec[];
  /** The command that creates the service `web`. */
  setup: string;
  words: { hint: string; endOne: string };
  /** The map of the cluster at the start of the lab. */
  picture?: ComponentChildren;
}

/**
 * The map of the cluster at the start, until the lab is ready. A button that the visitor presses on it is then pressed
 * on the lab's own map (EarlyClicks.astro keeps earlier presses).
 */
function Picture({ children }: { children: ComponentChildren }): JSX.Element {
  const pressed = useRef<string | null>(null);
  useEffect(
    () => () => {
      const label = pressed.current;
      // Wait until the lab's map, which is drawn in the same turn, is in the page.
      if (label !== null)
        setTimeout(() => document.querySelector<HTMLElement>(`.map [aria-label="${CSS.escape(label)}"]`)?.click());
    },
    [],
  );
  return (
    // The buttons inside handle the keyboard.
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions, jsx-a11y/click-events-have-key-events
    <div
      class="picture"
      onClick={({ target }) => {
        const button = target instanceof Element ? target.closest('button') : null;
        if (!button) return;
        pressed.current = button.getAttribute('aria-label');
        button.setAttribute('aria-busy', 'true');
      }}
    >
      {children}
    </div>
  );
}

/** The lab of the front page: map, terminal, time bar, and things to try; `command-buttons.ts` listens to their buttons. */
function HomeLab(props: Props): JSX.Element {
  return (
    <LabPlaceholder locale={props.locale} hosts={props.hosts}>
      <Parts {...props} />
    </LabPlaceholder>
  );
}

export default island(HomeLab);

function Parts({ hosts, setup, words, picture }: Props): JSX.Element {
  const { lab, drawn, t } = useLab();
  const { view } = drawn;
  const manager = hosts[0]!.name;
  const worker = hosts[1]!.name;
  const powered = view?.hosts[worker]?.powered ?? true;
  const services = Object.values(view?.swarm?.services ?? {});
  const hasWeb = !view || lab.phase.is === 'preparing' || services.some(({ name }) => name === 'web');
  return (
    <>
      <UpperPanes t={t} picture={<Picture>{picture}</Picture>} />
      <Terminals t={t}>
        <Tip t={t} />
        <div class="try needs-js">
          <span class="faint">{words.hint}</span>
          <div class="row">
            {hasWeb && (
              <button type="button" class="btn s word danger" data-run={endOne} data-host={manager}>
                {words.endOne}
              </button>
            )}
            {(hasWeb ? suggestions : [setup]).map((command) => (
              <button type="button" key={command} class="btn s" data-run={command} data-host={manager}>
                {command}
              </button>
            ))}
            <button type="button" class={`btn s word ${powered ? 'danger' : ''}`} data-power={worker}>
              <Icon name="power" size={14} />
              {fill(powered ? t.powerOff : t.powerOn, { host: worker })}
            </button>
          </div>
        </div>
      </Terminals>
      <TimeBar t={t}>
        <ShareLab t={t} />
      </TimeBar>
      <Shortcuts t={t} />
      <LiveRegion />
    </>
  );
}
