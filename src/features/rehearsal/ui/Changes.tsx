import type { JSX } from 'preact';
import type { FieldChange, ServiceChange } from '../model/index.ts';
import { fill } from '../../../ui/words/index.ts';
import type { RehearsalWords } from '../words/index.ts';
import { useRehearsal } from './context.ts';
import { ServiceName } from './parts.tsx';

const signs = { added: '+', changed: '~', removed: '−' } as const;

/** What happens to a service, and the style of its badge. Harmless changes get none. */
function statusOf(service: ServiceChange, w: RehearsalWords['changes']): { text: string; badge?: string } {
  const { change, replaced, ran, mayRestart = [], runsAgain } = service;
  if (change === 'refused' || change === 'removed') return { text: w.kinds[change], badge: 'bad' };
  if (runsAgain) return { text: w.runsAgain, badge: 'warn' };
  if (mayRestart.length > 0) return { text: fill(w.mayRestart, { keys: mayRestart.join(', ') }) };
  if (change === 'updated' && replaced > 0) return { text: fill(w.restarts, { replaced, ran }), badge: 'warn' };
  return { text: w.kinds[change], ...(change === 'made' && { badge: 'ok' }) };
}

const isUntouched = ({ change }: ServiceChange): boolean => ['same', 'left', 'unreached'].includes(change);

/** The services and their changed fields, with the most disruptive changes first. */
export function Changes({ changes }: { changes: readonly ServiceChange[] }): JSX.Element {
  const w = useRehearsal().w.changes;
  const rank = (each: ServiceChange): number => (statusOf(each, w).badge ? 0 : each.change === 'same' ? 2 : 1);
  const changed = changes.filter((each) => !isUntouched(each)).length;
  return (
    <section class="box">
      <header>
        <h3>{w.title}</h3>
        <span class="aside">{fill(w.count, { changed, n: changes.length })}</span>
      </header>
      <ul class="changed-services">
        {changes
          .toSorted((a, b) => rank(a) - rank(b))
          .map((each) => {
            const { text, badge } = statusOf(each, w);
            return (
              <li key={each.service}>
                <p class="row">
                  <ServiceName changes={changes} service={each.service} />
                  <span class={badge ? `badge ${badge}` : 'mute'}>{text}</span>
                </p>
                {each.fields.length > 0 && (
                  <ul>
                    {each.fields.map((field, i) => (
                      <Field key={i} {...field} />
                    ))}
                  </ul>
                )}
              </li>
            );
          })}
      </ul>
    </section>
  );
}

function Field({ field, from, to, hidden }: FieldChange): JSX.Element {
  const w = useRehearsal().w.changes;
  const row = (change: keyof typeof signs, value: JSX.Element, key?: string): JSX.Element => (
    <li key={key}>
      <span role="img" aria-label={w.signs[change]}>
        {signs[change]}
      </span>
      <span class="mute">{field.replace(/^deploy\./, '')}</span>
      <span>{value}</span>
    </li>
  );
  if (hidden)
    return (
      <>
        {hidden.map(({ key, change }) =>
          row(
            change,
            <>
              {key !== undefined && <b>{key}</b>} <em>{w.hidden}</em>
            </>,
            key,
          ),
        )}
      </>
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
