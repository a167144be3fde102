import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { second } from '../../lab/time.ts';
import { sourceOf } from '../lab/browser/browser-page.ts';
import { hostRows, mostPanels } from '../lab/map/model/hosts.ts';
import type { Player } from '../player/player.ts';
import { projectWords } from '../words/sections/project.ts';
import { ReplayServer } from './ReplayServer.tsx';
import * as css from './replay.module.css';

/** A failure stays for this much real time, so that nothing flashes when only some customers run into it. */
const shownFor = 1.5 * second;

const noScrollBars = '<style>html{overflow:hidden}</style>';

/** The page that a drill's customers get, above the servers that it comes from. */
export function Storefront({ player }: { player: Player }): JSX.Element {
  const { run, at, palette, locale, t } = player;
  const w = projectWords[locale].storefront;
  const { view } = run.momentAt(at);
  const { page, trouble: latest } = view.drill?.storefront ?? {};
  const trouble = latest && at - latest.at < shownFor * Math.max(1, player.clock.value.rate) ? latest : undefined;
  const isMixed = view.visitors?.recent.slice(-4).some(({ failure }) => !failure);
  const shown = trouble?.page ?? page;
  const hosts = hostRows(view, t);
  return (
    <div class={css.replaySide}>
      <section class={css.storefront} data-failing={trouble && ''} aria-label={w.title}>
        <h3>{trouble && isMixed ? w.some : w.title}</h3>
        <div>
          {shown && <Frames source={sourceOf(shown) + noScrollBars} title={w.title} />}
          {trouble && !trouble.page && <p data-failure={trouble.failure}>{w.failures[trouble.failure]}</p>}
        </div>
      </section>
      {hosts.length <= mostPanels && (
        <section class={css.replayServers} aria-label={w.servers}>
          <h3>{w.servers}</h3>
          {hosts.map((row) => (
            <ReplayServer key={row.name} {...{ row, palette, t }} />
          ))}
        </section>
      )}
    </div>
  );
}

/** A frame is blank while it loads, so the previous page stays until then. */
function Frames({ source, title }: { source: string; title: string }): JSX.Element {
  const [loaded, setLoaded] = useState(source);
  return (
    <>
      {[...new Set([loaded, source])].map((each) => (
        <iframe
          key={each}
          sandbox=""
          srcdoc={each}
          title={title}
          inert
          data-loading={each !== loaded || undefined}
          onLoad={() => setLoaded(each)}
        />
      ))}
    </>
  );
}
