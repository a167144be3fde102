import type { JSX } from 'preact';
import { saveTwinLine } from '../../../twin/line.ts';
import { normalized } from './state/draft.ts';
import { fill } from '../../../ui/words/index.ts';
import { RichText } from '../../../ui/controls/RichText.tsx';
import { useRehearsal } from './context.ts';
import { Snippet } from './parts.tsx';

/** In characters. A field with more text than this makes the page slow. */
const longestShown = 100_000;

/** Takes the description of a real swarm. */
export function SwarmTab(): JSX.Element {
  const { session, w } = useRehearsal();
  const { swarm, target } = session.draft.value;
  const isStackFile = /^\uFEFF?services:/m.test(swarm);
  return (
    <div class="form">
      <p>{w.swarm.run}</p>
      <Snippet text={saveTwinLine} />
      {swarm.length > longestShown ? (
        <p class="row">
          <span class="grow">{fill(w.swarm.loaded, { n: Math.round(swarm.length / 1000) })}</span>
          <button type="button" class="btn s" onClick={() => session.load({ swarm: '' })}>
            {w.swarm.remove}
          </button>
        </p>
      ) : (
        <label>
          <span>
            <RichText text={w.swarm.paste} />
          </span>
          <textarea
            class="mono"
            rows={8}
            spellcheck={false}
            value={swarm}
            onInput={({ currentTarget }) => session.edit({ swarm: currentTarget.value, target: 'imported' })}
          />
        </label>
      )}
      {isStackFile && (
        <p class="row">
          <span class="grow">{w.swarm.isStackFile}</span>
          <button
            type="button"
            class="btn s"
            onClick={() => {
              session.load({ stack: normalized(swarm), swarm: '', target: 'empty' });
              session.tab.value = 'stack';
            }}
          >
            {w.swarm.rehearseIt}
          </button>
        </p>
      )}
      {target === 'empty' && swarm !== '' && <p>{w.swarm.unused}</p>}
      <p class="mute">{w.swarm.privacy}</p>
    </div>
  );
}
