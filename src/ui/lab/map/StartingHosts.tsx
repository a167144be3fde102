import type { JSX } from 'preact';
import type { HostSpec } from '../../../lab/index.ts';
import { sharedPrefixes } from './model/names.ts';
import type { Messages } from '../../words/index.ts';
import { ShortName } from './ShortName.tsx';
import { StillHosts } from './StillHosts.tsx';
import * as denseMapCss from './dense/dense-map.module.css';

/** The hosts while the emulator is starting. */
export function StartingHosts(props: { hosts: readonly HostSpec[]; isDense: boolean; t: Messages }): JSX.Element {
  const { hosts, isDense, t } = props;
  if (!isDense) return <StillHosts hosts={hosts.map(({ name }) => ({ name, note: t.starting }))} />;
  const prefixes = sharedPrefixes(hosts.map(({ name }) => name));
  return (
    <div class={denseMapCss.tiles}>
      {hosts.map(({ name }) => (
        <div class={`${denseMapCss.tile} ${denseMapCss.starting}`} key={name}>
          <span class={denseMapCss.name}>
            <ShortName name={name} prefix={prefixes.get(name)} />
          </span>
          {t.starting}
        </div>
      ))}
    </div>
  );
}
