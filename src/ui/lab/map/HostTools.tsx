import type { JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import type { View } from '../../../lab/index.ts';
import { linkState, linkStates, type LinkState } from './model/faults.ts';
import type { HostRow } from './model/hosts.ts';
import { richText } from '../../controls/RichText.tsx';
import { useLab } from '../context.tsx';
import * as css from './host-tools.module.css';

interface Props {
  row: HostRow;
  view: View;
  t: Messages;
}

/** Buttons that break and repair a host's engine, disk and clock, and its links to the other hosts. */
export default function HostTools({ row: { name, host }, view, t }: Props): JSX.Element {
  const { faults, challenge } = useLab();
  const peers = Object.keys(view.hosts).filter((peer) => peer !== name);
  const hasUnknown = peers.some((peer) => challenge?.isLinkKnown(name, peer) === false);
  const running = host?.engine === 'running';
  const full = view.faults.fullDisks.includes(name);
  const wrong = view.faults.clocks[name] !== undefined;
  const switches = [
    { label: running ? t.stopEngine : t.startEngine, set: () => faults.setEngine(name, !running), off: !host?.powered },
    { label: full ? t.freeDisk : t.fillDisk, set: () => faults.setDisk(name, !full), off: false },
    { label: wrong ? t.setClockRight : t.setClockWrong, set: () => faults.setClock(name, !wrong), off: false },
  ];
  return (
    <>
      {switches.map(({ label, set, off }) => (
        <button type="button" class="btn s" key={label} disabled={off} onClick={set}>
          {label}
        </button>
      ))}
      {peers.length > 0 && (
        <fieldset class={css.cables} aria-describedby={`cables-of-${name}`}>
          <legend>{t.linksTitle}</legend>
          <p id={`cables-of-${name}`}>{hasUnknown ? richText(t.linksHidden) : t.linksAbout}</p>
          {peers.map((peer) => (
            <LinkTools key={peer} {...{ name, peer, view, t }} />
          ))}
        </fieldset>
      )}
    </>
  );
}

/** A list to choose a link's state from, and a button that repairs the link, unless it is known to be good. */
function LinkTools({ name, peer, view, t }: { name: string; peer: string; view: View; t: Messages }): JSX.Element {
  const { faults, challenge } = useLab();
  const state = challenge?.isLinkKnown(name, peer) === false ? 'unknown' : linkState(view, name, peer);
  return (
    <div class={css.link}>
      <label>
        <span class="clip">{fill(t.linkPeer, { peer })}</span>
        <select
          aria-label={fill(t.linkTo, { host: name, peer })}
          value={state}
          onChange={({ currentTarget: chosen }) => faults.setLink(name, peer, chosen.value as LinkState)}
        >
          {state === 'unknown' && (
            <option value={state} disabled>
              {t.links[state]}
            </option>
          )}
          {linkStates.map((each) => (
            <option key={each} value={each}>
              {t.links[each]}
            </option>
          ))}
        </select>
      </label>
      {state !== 'good' && (
        <button
          type="button"
          class="btn s"
          aria-label={fill(t.plugAgainOf, { host: name, peer })}
          onClick={() => faults.setLink(name, peer, 'good')}
        >
          {t.plugAgain}
        </button>
      )}
    </div>
  );
}
