import type { JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import { HostMenu } from './HostControls.tsx';
import type { HostRow } from './model/hosts.ts';
import * as css from './map.module.css';

/** The hosts' actions, for a picture that doesn't draw the hosts. */
export const HostMenus = ({ rows, t }: { rows: readonly HostRow[]; t: Messages }): JSX.Element => (
  <div class={css.hostMenus} data-optional="">
    {rows.map((row) => (
      <span key={row.name}>
        <span class={row.trouble ? 'mono bad' : 'mono'}>{row.name.slice(row.prefix.length)}</span>
        <HostMenu row={row} t={t} />
      </span>
    ))}
  </div>
);
