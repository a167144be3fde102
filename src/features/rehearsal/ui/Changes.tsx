import type { JSX } from 'preact';
import type { FieldChange, ServiceChange } from '../model/index.ts';
import { fill } from '../../../ui/words/index.ts';
import { Outliner } from '../model/report/outline.ts';
import { useRehearsal } from './context.ts';
import { ServiceName } from './parts.tsx';

const signs = { added: '+', changed: '~', removed: '−' } as const;

/** The style of a change's badge. Harmless changes get none. */
function badgeOf({ change, replaced, runsAgain }: ServiceChange): string | undefined {
  if (change === 'refused' || change === 'removed') return 'badge bad';
  if (runsAgain || replaced > 0) return 'badge warn';
  return change === 'made' ? 'badge ok' : undefined;
}

const isUntouched = ({ change }: ServiceChange): boolean => ['same', 'left', 'unreached'].includes(change);

/** The services and their changed fields, with the most disruptive changes first. */
export function Changes({ changes }: { changes: readonly ServiceChange[] }): JSX.Element {
  const { locale, w } = useRehearsal();
  const rank = (each: ServiceChange): number => (badgeOf(each) ? 0 : each.change === 'same' ? 2 : 1);
  const sorted = changes.toSorted((a, b) => rank(a) - rank(b));
  const { services } = new Outliner({ language: locale }).changes({ name: '', changes: sorted });
  const changed = changes.filter((each) => !isUntouched(each)).length;
  return (
    <section class="box">
      <header>
        <h3>{w.changes.title}</h3>
        <span class="aside">{fill(w.changes.count, { changed, n: changes.length })}</span>
      </header>
      <ul class="changed-services">
        {sorted.map((each, position) => (
          <li key={each.service}>
            <p class="row">
              <ServiceName changes={changes} service={each.service} />
              <span class={badgeOf(each) ?? 'mute'}>{services[position]!.text}</span>
            </p>
            {each.fields.length > 0 && (
              <ul>
                {each.fields.map((field, i) => (
                  <Field key={i} {...field} />
                ))}
              </ul>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

function Field({ field, from, to }: FieldChange): JSX.Element {
  const w = useRehearsal().w.changes;
  const row = (change: keyof typeof signs, value: JSX.Element): JSX.Element => (
    <li>
      <span role="img" aria-label={w.signs[change]}>
        {signs[change]}
      </span>
      <span class="mute">{field.replace(/^deploy\./, '')}</span>
      <span>{value}</span>
    </li>
  );
  if (from === undefined) return row('added', <b>{to}</b>);
  if (to === undefined) return row('removed', <s>{from}</s>);
  // A new tag is easier to spot without the repository's name repeated.
  const repository = field === 'image' ? (/^.*:/.exec(from)?.[0] ?? '') : '';
  return row(
    'changed',
    <>
      {from} → <b>{to.startsWith(repository) ? to.slice(repository.length) : to}</b>
    </>,
  );
}
