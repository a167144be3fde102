import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { SharedLab } from '../../../sharing/index.ts';
import { beginnings, type Beginning } from '../../derived/beginnings.ts';
import { canLose, mostHosts, mostManagers, newLab, type NewLab } from '../../derived/new-lab.ts';
import { fill, type Locale } from '../../words/index.ts';
import { playgroundWords } from '../../words/sections.ts';
import { Counter } from './Counter.tsx';
import { imagesFrom, OwnImages, type ImageRow } from './OwnImages.tsx';

const first: Omit<NewLab, 'images'> = {
  managers: 3,
  workers: 2,
  others: 0,
  formed: true,
  places: 1,
  latency: 0,
  beginning: 'empty',
};

/** The kinds of hosts, with the fewest and the most of each. */
const counted = [
  ['managers', 1, mostManagers],
  ['workers', 0, mostHosts],
  ['others', 0, mostHosts],
] as const;

/** The most places, and the longest latency in milliseconds: half a second to the other side of the earth and back. */
const mostPlaces = 5;
const mostLatency = 500;

/** Describes a new lab: its hosts, its network, its images, and what runs in it. */
export function NewLabForm(props: { locale: Locale; onStart: (name: string, lab: SharedLab) => void }): JSX.Element {
  const { locale, onStart } = props;
  const w = playgroundWords[locale];
  const [name, setName] = useState<string>(w.usualName);
  const [chosen, setChosen] = useState(first);
  const [images, setImages] = useState<readonly ImageRow[]>([]);
  const change = (changes: Partial<typeof first>): void => setChosen({ ...chosen, ...changes });
  const { managers, workers, others, formed, places, latency, beginning } = chosen;
  const room = mostHosts - managers - workers - others;
  const lost = canLose(managers);
  const own = imagesFrom(images);
  return (
    <form
      class="box"
      aria-labelledby="new-lab"
      onSubmit={(event) => {
        event.preventDefault();
        if (own) onStart(name.trim() || w.usualName, newLab({ ...chosen, images: own }, 'lab'));
      }}
    >
      <header>
        <h2 id="new-lab">{w.fresh}</h2>
      </header>
      <div class="in fields wide">
        <label>
          <span>{w.name}</span>
          <input value={name} maxLength={60} onInput={(event) => setName(event.currentTarget.value)} />
        </label>
        <div class="counters">
          {counted.map(([kind, low, most]) => (
            <Counter
              key={kind}
              label={w[kind]}
              value={chosen[kind]}
              low={low}
              high={Math.min(most, chosen[kind] + room)}
              w={w}
              onChange={(value) => change({ [kind]: value })}
            />
          ))}
        </div>
        <p class="mute" role="status">
          {lost === 0 ? w.cannotLose : fill(w.canLose, { n: lost, all: managers })} {managers % 2 === 0 && w.even}{' '}
          {room === 0 && fill(w.full, { n: mostHosts })}
        </p>
        <label class="tick">
          <input
            type="checkbox"
            checked={formed}
            onChange={(event) => change({ formed: event.currentTarget.checked })}
          />
          {w.formed}
        </label>
        {formed && (
          <label>
            <span>{w.beginning}</span>
            <select
              value={beginning}
              onChange={(event) => change({ beginning: event.currentTarget.value as Beginning })}
            >
              {(Object.keys(beginnings) as Beginning[]).map((each) => (
                <option key={each} value={each}>
                  {w.beginnings[each]}
                </option>
              ))}
            </select>
          </label>
        )}
        <details>
          <summary>{w.network}</summary>
          <div class="fields wide">
            <NumberField
              label={w.places}
              note={w.placesNote}
              value={places}
              low={1}
              high={mostPlaces}
              onChange={(value) => change({ places: value })}
            />
            <NumberField
              label={w.latency}
              note={w.latencyNote}
              value={latency}
              low={0}
              high={mostLatency}
              onChange={(value) => change({ latency: value })}
            />
            <OwnImages rows={images} w={w} onChange={setImages} />
          </div>
        </details>
        <button class="btn primary" aria-disabled={!own}>
          {w.start}
        </button>
      </div>
    </form>
  );
}

function NumberField(props: {
  label: string;
  note: string;
  value: number;
  low: number;
  high: number;
  onChange: (value: number) => void;
}): JSX.Element {
  const { label, note, value, low, high, onChange } = props;
  return (
    <label>
      <span>{label}</span>
      <input
        type="number"
        value={value}
        min={low}
        max={high}
        onChange={(event) => {
          const typed = Math.round(event.currentTarget.valueAsNumber);
          const next = Number.isNaN(typed) ? low : Math.min(high, Math.max(low, typed));
          event.currentTarget.value = String(next);
          onChange(next);
        }}
      />
      <small>{note}</small>
    </label>
  );
}
