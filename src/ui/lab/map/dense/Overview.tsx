import type { JSX } from 'preact';
import type { ServiceRow, stateCounts } from './dense-map.ts';
import { sharedPrefixes } from '../model/names.ts';
import type { Palette } from '../model/services.ts';
import { fill, type Locale } from '../../../words/index.ts';
import type { denseMapWords } from '../../../words/sections/dense-map.ts';
import { Hex, Status } from '../../../controls/status.tsx';
import { ShortName } from '../ShortName.tsx';
import { WhyButton } from '../../why/WhyButton.tsx';
import * as css from './dense-map.module.css';

interface Props {
  services: readonly ServiceRow[];
  states: ReturnType<typeof stateCounts>;
  palette: Palette;
  w: (typeof denseMapWords)[Locale];
  /** The ID of the service whose tasks stand out. */
  chosen: string | undefined;
  onChoose: (serviceId: string | undefined) => void;
}

/** The legend of the tiles: each service with its running tasks, and the number of tasks and hosts in each state. */
export function Overview({ services, states, palette, w, chosen, onChoose }: Props): JSX.Element {
  const prefixes = sharedPrefixes(services.map(({ name }) => name));
  return (
    <div class={css.overview}>
      <h3>{fill(w.services, { n: services.length })}</h3>
      <ul class={css.services}>
        {services.map(({ id, name, have, want, failing }) => (
          <li key={id}>
            <button type="button" aria-pressed={id === chosen} onClick={() => onChoose(id === chosen ? undefined : id)}>
              <Hex colour={palette.of(id)} />
              <ShortName name={name} prefix={prefixes.get(name)} label={name} />
              {failing > 0 && <Status glyph="failed" word={fill(w.failing, { n: failing })} />}
              <b class={have < want ? css.lacking : undefined}>
                {have}/{want}
              </b>
            </button>
            {id === chosen && <WhyButton question={{ about: 'service', id }} name={name} />}
          </li>
        ))}
      </ul>
      <ul class={css.counts}>
        {states.map(({ n, ...state }) => (
          <li key={state.word}>
            <Status {...state} /> <b>{n}</b>
          </li>
        ))}
      </ul>
    </div>
  );
}
