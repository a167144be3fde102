import type { JSX } from 'preact';
import type { Messages } from '../../../words/index.ts';
import type { Thing } from '../model/things.ts';

/** What a service, network, volume, secret or config has in its popover. */
export default function ThingDetails({ thing }: { thing: Thing; t: Messages }): JSX.Element {
  return (
    <section class="workload-details" role="group" aria-label={thing.key}>
      <b class="mono">{thing.key}</b>
    </section>
  );
}
