import type { JSX } from 'preact';
import { Glyph } from '../../controls/status.tsx';
import type { HostRow } from './model/hosts.ts';
import { ShortName } from './ShortName.tsx';
import * as css from './host.module.css';

interface Props {
  name: string;
  prefix: string | undefined;
  crown: HostRow['manager'];
  /** More attributes for the heading. */
  heading?: object;
}

/** The start of a host's header: its light, its name and its crown. */
export const Nameplate = ({ name, prefix, crown, heading }: Props): JSX.Element => (
  <>
    <i class={css.led} />
    <h3 aria-label={name} {...heading}>
      <ShortName name={name} prefix={prefix} />
    </h3>
    {crown && (
      <span class={css.role} title={crown.word}>
        <Glyph name={crown.glyph} />
        <span class="vh">{crown.word}</span>
      </span>
    )}
  </>
);
