import type { JSX } from 'preact';
import type { View } from '../../../../lab/index.ts';
import { networksOf, shownNetwork } from './networks.ts';
import { publishedPorts, type PublishedPort } from './published-ports.ts';
import type { Palette } from '../model/services.ts';
import { PortLink } from '../PortLink.tsx';
import { useLab } from '../../context.tsx';
import { fill, type Messages } from '../../../words/index.ts';
import { mapLayerWords } from '../../../words/sections.ts';
import { Glyph, Hex } from '../../../controls/status.tsx';

interface Props {
  view: View;
  palette: Palette;
  t: Messages;
}

/** What a layer shows on the map, in words: each network with its services, or each published port with its hosts. */
export default function LayerList({ layer, ...props }: Props & { layer: 'networks' | 'ports' }): JSX.Element {
  const w = mapLayerWords[useLab().locale];
  return layer === 'networks' ? <Networks {...props} w={w} /> : <Ports {...props} w={w} />;
}

interface ListProps extends Props {
  w: (typeof mapLayerWords)['ko' | 'en'];
}

function Networks({ view, palette, w }: ListProps): JSX.Element {
  const { layers } = useLab();
  const shown = shownNetwork(view, layers.network.value);
  return (
    <fieldset class="strip layer">
      <legend class="vh">{w.networks}</legend>
      <p>{w.networksHelp}</p>
      {networksOf(view).map(({ network: { id, name, subnet, ingress }, services }) => (
        <label key={id}>
          <input
            type="radio"
            name="network"
            checked={id === shown}
            onChange={() => {
              layers.network.value = id;
            }}
          />
          <span class="items">
            <b class="mono">{name}</b> <span class="mono faint">{subnet}</span>{' '}
            {ingress && <span class="faint">{w.routingMesh}</span>}
            {services.map((service) => (
              <span key={service.id} class="svc">
                <Hex colour={palette.of(service.id)} /> {service.name}
              </span>
            ))}
            {services.length === 0 && <span class="faint">{w.noServices}</span>}
          </span>
        </label>
      ))}
    </fieldset>
  );
}

function Ports({ view, palette, t, w }: ListProps): JSX.Element {
  const ports = publishedPorts(view);
  return (
    <section class="strip layer" aria-label={w.ports}>
      <p>{ports.length === 0 ? w.noPorts : w.portsHelp}</p>
      <ul>
        {ports.map((port) => (
          <li key={`${port.service.id} ${port.protocol} ${port.target} ${port.number ?? ''}`}>
            {port.number === undefined || port.protocol !== 'tcp' ? (
              <b class="mono">{port.number ?? w.anyPort}</b>
            ) : (
              <PortLink address={port.at[0]?.host.address} port={port.number} t={t}>
                :{port.number}
              </PortLink>
            )}
            {port.protocol !== 'tcp' && <span class="mono">/{port.protocol}</span>} →{' '}
            <span class="svc">
              <Hex colour={palette.of(port.service.id)} /> {port.service.name}:{port.target}
            </span>{' '}
            <span class="badge line">{port.mode}</span>{' '}
            {port.isServed ? (
              <span>{placesOf(port, w)}</span>
            ) : (
              <span class="bad">
                <Glyph name="failed" /> {w.unserved}
              </span>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** More hosts than these are only counted: the map shows which they are. */
const mostNamed = 5;

/** The hosts where a port answers; with their own numbers where each chooses one. */
function placesOf({ at, isEverywhere, number }: PublishedPort, w: ListProps['w']): string {
  if (isEverywhere && number !== undefined) return w.everyHost;
  if (at.length > mostNamed) return fill(w.hosts, { n: at.length });
  return at.map(({ host, number: open }) => (number === undefined ? `${host.name}:${open}` : host.name)).join(', ');
}
