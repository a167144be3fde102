import type { JSX } from 'preact';
import type { HostSpec } from '../../../lab/index.ts';
import { sharedPrefixes } from './model/names.ts';
import type { Messages } from '../../words/index.ts';
import { ShortName } from './ShortName.tsx';

/** The hosts while the emulator is starting. */
export function StartingHosts(props: { hosts: readonly HostSpec[]; isDense: boolean; t: Messages }): JSX.Element {
  const { hosts, isDense, t } = props;
  const prefixes = sharedPrefixes(hosts.map(({ name }) => name));
  return (
    <div class={isDense ? 'tiles' : 'hosts'}>
      {hosts.map(({ name }) =>
        isDense ? (
          <div class="tile starting" key={name}>
            <span class="name">
              <ShortName name={name} prefix={prefixes.get(name)} />
            </span>
            {t.starting}
          </div>
        ) : (
          <section class="host" role="group" key={name} aria-label={name}>
            <div class="host-top">
              <header role="none">
                <h3 aria-label={name}>
                  <ShortName name={name} prefix={prefixes.get(name)} />
                </h3>
              </header>
            </div>
            <p class="tier faint">{t.starting}</p>
          </section>
        ),
      )}
    </div>
  );
}
