import type { JSX } from 'preact';
import { fill, type Messages } from '../../ui/words/index.ts';
import type { View } from '../../lab/index.ts';
import { Glyph, Hex, Status } from '../../ui/controls/status.tsx';
import { hostRows } from '../../ui/lab/map/model/hosts.ts';
import type { Palette } from '../../ui/lab/map/model/services.ts';
import type { EmbedWords } from '../../ui/words/sections/embed.ts';

/** The most tasks that a card lists: more would push the other hosts out of view. */
const tasksShown = 12;

/** The poster's picture of the cluster: each host with its state and its tasks. */
export function HostCards(props: { view: View; palette: Palette; t: Messages; w: EmbedWords }): JSX.Element {
  const { view, palette, t, w } = props;
  palette.learn(view);
  return (
    <div class="cards" role="group" aria-label={w.cluster}>
      {hostRows(view, t).map(({ name, host, node, status, availability, manager, trouble, tasks }) => {
        const live = tasks.filter(({ look }) => look !== 'past');
        return (
          <div key={name} class={`card ${status?.glyph === 'down' ? 'down' : ''}`} role="group" aria-label={name}>
            <div class="card-top">
              <b class="mono clip grow">{name}</b>
              {manager && (
                <span class="mute" title={manager.word}>
                  <Glyph name={manager.glyph} />
                  <span class="vh">{manager.word}</span>
                </span>
              )}
              {!host.powered ? (
                <span class="faint">{t[trouble!]}</span>
              ) : availability?.glyph ? (
                <Status glyph={availability.glyph} word={availability.word} />
              ) : status ? (
                <Status {...status} />
              ) : (
                !node && <span class="faint clip">{t.notInSwarm}</span>
              )}
            </div>
            <ul>
              {live.length === 0 && <li class="faint">{t.noTasks}</li>}
              {live.slice(0, tasksShown).map((row) => (
                <li key={row.id} title={`${row.name} ${row.word}`}>
                  <Hex colour={palette.of(row.serviceId)} label={row.label} look={row.look} />
                  <span class="mono clip">{row.name}</span>
                  <span class={`st st-${row.glyph}`}>
                    <Glyph name={row.glyph} />
                    <span class="vh">{row.word}</span>
                  </span>
                </li>
              ))}
              {live.length > tasksShown && <li class="faint">{fill(w.more, { n: live.length - tasksShown })}</li>}
            </ul>
          </div>
        );
      })}
    </div>
  );
}
