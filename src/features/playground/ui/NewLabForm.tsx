import { engineFor, engines, type EngineChoice } from '../../../emulator/api/releases.ts';
import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { SavedLab } from '../../../client/storage/saved-lab.ts';
import {
  defaultOptions,
  faultTolerance,
  maxManagers,
  maxPlaygroundHosts,
  newLab,
  type NewLabOptions,
} from '../model/new-lab.ts';
import { sampleApps, type SampleAppName } from '../model/sample-apps.ts';
import { maxNameLength } from '../model/playground-address.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { playgroundWords } from '../words/index.ts';
import { Counter, NumberInput } from './Counter.tsx';
import * as formsCss from '../../../ui/controls/forms.module.css';
import * as css from './workbench.module.css';

/** The kinds of hosts, with the limits of each. */
const hostKinds = [
  ['managers', 1, maxManagers],
  ['workers', 0, maxPlaygroundHosts],
  ['standalone', 0, maxPlaygroundHosts],
] as const;

const maxZones = 5;
/** In milliseconds. It's more than any link on earth has. */
const maxLatency = 500;

interface Props {
  locale: Locale;
  /** The engine that is chosen at first. */
  engine: EngineChoice;
  onStart: (name: string, start: SavedLab, engine: EngineChoice) => void;
}

/** Creates a lab with the hosts, network and app that the user chooses. */
export function NewLabForm(props: Props): JSX.Element {
  const { locale, onStart } = props;
  const w = playgroundWords[locale];
  const [name, setName] = useState(w.defaultName);
  const [options, setOptions] = useState(defaultOptions);
  const [engine, setEngine] = useState(props.engine);
  const change = (changes: Partial<NewLabOptions>): void => setOptions({ ...options, ...changes });
  const { managers, workers, standalone, hasSwarm, zones, latency, app } = options;
  const room = maxPlaygroundHosts - managers - workers - standalone;
  const tolerance = faultTolerance(managers);
  return (
    <form
      aria-labelledby="new-lab"
      onSubmit={(event) => {
        event.preventDefault();
        onStart(name.trim() || w.defaultName, newLab(options), engine);
      }}
    >
      <h2 id="new-lab">{w.newLab}</h2>
      <div class={formsCss.fields}>
        <div>
          {hostKinds.map(([kind, min, max]) => (
            <Counter
              key={kind}
              label={w[kind]}
              value={options[kind]}
              min={min}
              max={Math.min(max, options[kind] + room)}
              w={w}
              onChange={(value) => change({ [kind]: value })}
            />
          ))}
        </div>
        <p class={css.panelNote} role="status">
          {tolerance === 0 ? w.noTolerance : fill(w.tolerance, { n: tolerance, all: managers })}{' '}
          {managers % 2 === 0 && w.evenManagers} {room === 0 && fill(w.full, { n: maxPlaygroundHosts })}
        </p>
        <div class={formsCss.pair}>
          <label>
            <span>{w.name}</span>
            <input value={name} maxLength={maxNameLength} onInput={(event) => setName(event.currentTarget.value)} />
          </label>
          <label>
            <span>{w.app}</span>
            <select
              value={hasSwarm ? (app ?? '') : ''}
              disabled={!hasSwarm}
              onChange={(event) => change({ app: (event.currentTarget.value as SampleAppName | '') || undefined })}
            >
              <option value="">{w.noApp}</option>
              {(Object.keys(sampleApps) as SampleAppName[]).map((each) => (
                <option key={each} value={each}>
                  {w.startingPoints[`example-${each}`].name}
                </option>
              ))}
            </select>
          </label>
        </div>
        <details>
          <summary>{w.moreOptions}</summary>
          <div class={formsCss.fields}>
            <label class={formsCss.tick}>
              <input
                type="checkbox"
                checked={hasSwarm}
                onChange={(event) => change({ hasSwarm: event.currentTarget.checked })}
              />
              {w.hasSwarm}
            </label>
            <label>
              <span>{w.engine}</span>
              <select value={engine} onChange={(event) => setEngine(engineFor(event.currentTarget.value))}>
                {engines.toReversed().map((each) => (
                  <option key={each}>{each}</option>
                ))}
              </select>
              <small>{w.engineNote}</small>
            </label>
            <label>
              <span>{w.zones}</span>
              <NumberInput value={zones} min={1} max={maxZones} onChange={(value) => change({ zones: value })} />
              <small>{w.zonesNote}</small>
            </label>
            <label>
              <span>{w.latency}</span>
              <NumberInput value={latency} min={0} max={maxLatency} onChange={(value) => change({ latency: value })} />
              <small>{w.latencyNote}</small>
            </label>
          </div>
        </details>
        <button class="btn primary">{w.start}</button>
      </div>
    </form>
  );
}
