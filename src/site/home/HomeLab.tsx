import type { ComponentChildren, JSX } from 'preact';
import type { HostSpec } from '../../lab/index.ts';
import { RichText } from '../../ui/controls/RichText.tsx';
import { Icon } from '../../ui/controls/icons.tsx';
import { island, useLab } from '../../ui/lab/context.tsx';
import { LabPlaceholder } from '../../ui/lab/LabPlaceholder.tsx';
import type { LabPage } from '../../ui/lab/lab-page.ts';
import { LiveRegion } from '../../ui/lab/accessibility/LiveRegion.tsx';
import { Shortcuts } from '../../ui/lab/accessibility/Shortcuts.tsx';
import { shownFrame, typeOn } from '../../ui/lab/terminal/enter.ts';
import { PhoneInput } from '../../ui/lab/terminal/PhoneInput.tsx';
import { Terminals } from '../../ui/lab/terminal/Terminals.tsx';
import { Tip } from '../../ui/lab/terminal/notices/Tip.tsx';
import { TimeBar } from '../../ui/lab/time/TimeBar.tsx';
import { UpperPanes } from '../../ui/lab/UpperPanes.tsx';
import { ShareLab } from '../../ui/sharing/ShareLab.tsx';
import { fill, type Locale } from '../../ui/words/index.ts';
import type { homeWords } from '../../ui/words/sections/home.ts';
import { sceneOf, type Scene } from './power-cut.ts';
import * as css from './home-lab.module.css';
import * as workCss from '../../ui/lab/work.module.css';

const suggestions = ['docker service ps shop', 'docker service update --image demo/web:1.1 shop'];

interface Props {
  locale: Locale;
  hosts: readonly HostSpec[];
  words: (typeof homeWords)['en']['demo'];
  /** The scene of a new lab, and its map. They're shown until the lab is ready. */
  first: Scene;
  picture?: ComponentChildren;
}

/** The home page's running swarm: the map, a caption with one button, and a terminal on request. */
function HomeLab(props: Props): JSX.Element {
  return (
    <LabPlaceholder locale={props.locale} hosts={props.hosts}>
      <Parts {...props} />
    </LabPlaceholder>
  );
}

export default island(HomeLab);

function Parts({ hosts, words, first, picture }: Props): JSX.Element {
  const { t } = useLab();
  return (
    <>
      <UpperPanes
        t={t}
        picture={<div class={css.picture}>{picture}</div>}
        timeBar={
          <TimeBar t={t} neverRests>
            <ShareLab t={t} />
          </TimeBar>
        }
      />
      <Caption words={words} first={first} />
      <Terminals t={t}>
        <Tip t={t} />
        <div class={`${css.tryThese} needs-js`}>
          <span class="faint">{words.suggestions}</span>
          {suggestions.map((command) => (
            <button type="button" key={command} class="btn s" data-run={command} data-host={hosts[0]!.name}>
              {command}
            </button>
          ))}
        </div>
        <PhoneInput t={t} isKept />
      </Terminals>
      <Shortcuts t={t} />
      <LiveRegion />
    </>
  );
}

function openTerminal(layout: LabPage['layout']): void {
  layout.showView('terminal');
  // It appears with the next frame, usually below the window's edge.
  requestAnimationFrame(() => {
    // On a phone, that leaves the most room for the map above it.
    const block = matchMedia('(max-width: 900px)').matches ? 'end' : 'nearest';
    shownFrame()?.closest(`.${workCss.lower}`)?.scrollIntoView({ block });
    typeOn();
  });
}

/** Says what is happening. `command-buttons.ts` handles the power button, even if it's pressed before the lab is ready. */
function Caption({ words, first }: Pick<Props, 'words' | 'first'>): JSX.Element {
  const { lab, drawn, layout, t } = useLab();
  const view = lab.phase.is === 'opening' || lab.phase.is === 'preparing' ? undefined : drawn.view;
  const { name, host, switches } = view ? sceneOf(view) : first;
  const isOff = switches !== undefined && view?.hosts[switches]?.powered === false;
  // Whatever needs the terminal reveals it as it does on a phone: a skip link, for example.
  const hasTerminal = layout.phoneView.value === 'lab';
  const { isPaused } = lab.time;
  return (
    <div class={css.caption}>
      <p aria-live="polite">
        <RichText text={fill(words.scenes[name], { host })} />
      </p>
      <button
        type="button"
        class={`btn needs-js ${isOff ? '' : 'primary'}`}
        data-power={switches}
        aria-disabled={switches === undefined && name !== 'changed'}
        onClick={() => name === 'changed' && lab.restart()}
      >
        {name === 'changed' ? t.restart : isOff ? words.turnOn : words.cut}
      </button>
      <button
        type="button"
        class={`btn quiet needs-js ${css.opensTerminal}`}
        aria-expanded={hasTerminal}
        onClick={() => (hasTerminal ? layout.showView('text') : openTerminal(layout))}
      >
        {hasTerminal ? words.hideTerminal : words.openTerminal}
      </button>
      {!hasTerminal && (
        <button
          type="button"
          class="btn quiet icon needs-js"
          aria-label={isPaused ? t.resume : t.pause}
          title={isPaused ? t.resume : t.pause}
          onClick={() => lab.time.setPaused(!isPaused)}
        >
          <Icon name={isPaused ? 'play' : 'pause'} />
        </button>
      )}
    </div>
  );
}
