import { useEffect } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Messages } from '../../../words/index.ts';
import { layerNames } from './map-layers.ts';
import { useLab } from '../../context.tsx';
import { Icon } from '../../../controls/icons.tsx';

const icons = { networks: 'network', ports: 'port' } as const;

/** The buttons that show and hide networks and ports on the map. */
export function LayerButtons({ t }: { t: Messages }): JSX.Element {
  const { layers } = useLab();
  useEffect(() => layers.restore(), [layers]);
  return (
    <span class="layers" role="group" aria-label={t.layers.group}>
      {layerNames.map((name) => (
        <button
          type="button"
          key={name}
          class="btn quiet s"
          data-control="layers"
          title={t.layers[name]}
          aria-pressed={layers.shown.value.includes(name)}
          onClick={() => layers.toggle(name)}
        >
          <Icon name={icons[name]} />
          <span class="word">{t.layers[name]}</span>
        </button>
      ))}
    </span>
  );
}
