import type { JSX } from 'preact';
import { saveTwinLine } from '../../../twin/line.ts';
import { assumedName } from './state/draft.ts';
import { asStack } from './state/kinds.ts';
import { fill } from '../../../ui/words/index.ts';
import { RichText } from '../../../ui/controls/RichText.tsx';
import { useRehearsal } from './context.ts';
import { Snippet } from './parts.tsx';
import * as css from './input-pane.module.css';
import * as segmentedCss from '../../../ui/controls/segmented.module.css';

const sizes = [1, 2, 3, 5, 7];
/** In characters. A field with more text than this makes the page slow. */
const longestShown = 100_000;

/** Where the stack is deployed. */
export function SwarmTab(): JSX.Element {
  const { session, w } = useRehearsal();
  const { swarm, target } = session.draft.value;
  return (
    <div class={css.form}>
      <Settings />
      {target === 'imported' ? <Description /> : swarm !== '' && <p>{w.swarm.unused}</p>}
    </div>
  );
}

function Settings(): JSX.Element {
  const { session, w } = useRehearsal();
  const { target, nodes, name, fileName, prune, engine, compose, conversion } = session.draft.value;
  const converted = conversion?.result.ok ? conversion.result.name : compose?.directory;
  return (
    <div class={css.settings}>
      <div class="row">
        <span id="target-label">{w.target}</span>
        <div class={segmentedCss.seg} role="group" aria-labelledby="target-label">
          {(['empty', 'imported'] as const).map((each) => (
            <button
              type="button"
              key={each}
              aria-pressed={target === each}
              onClick={() => session.edit({ target: each })}
            >
              {w.targets[each]}
            </button>
          ))}
        </div>
        {target === 'empty' && (
          <select
            aria-label={w.size}
            value={nodes ?? ''}
            onChange={({ currentTarget }) => session.edit({ nodes: Number(currentTarget.value) || undefined })}
          >
            <option value="">{fill(w.assumed, { value: fill(w.nodes, { n: 3 }) })}</option>
            {sizes.map((n) => (
              <option key={n} value={n}>
                {fill(w.nodes, { n })}
              </option>
            ))}
          </select>
        )}
      </div>
      <div class="row">
        <span id="engine-label">{w.engine}</span>
        <div class={segmentedCss.seg} role="group" aria-labelledby="engine-label">
          {([29, 28] as const).map((each) => (
            <button
              type="button"
              key={each}
              aria-pressed={engine === each}
              onClick={() => session.edit({ engine: each })}
            >
              {each}
            </button>
          ))}
        </div>
        {target === 'imported' && <span class="mute">{w.importedEngine}</span>}
      </div>
      <div class="row">
        <label for="stack-name">{w.name}</label>
        <input
          id="stack-name"
          class="mono"
          value={name}
          placeholder={fill(w.assumed, { value: converted ?? assumedName(fileName) })}
          spellcheck={false}
          autocapitalize="off"
          autocomplete="off"
          onInput={({ currentTarget }) => session.edit({ name: currentTarget.value })}
        />
        <label class={css.prune} title={w.pruneHint}>
          <input type="checkbox" checked={prune} onChange={() => session.edit({ prune: !prune })} />
          <span class="mono">--prune</span>
          <span class="vh">{w.pruneHint}</span>
        </label>
      </div>
    </div>
  );
}

/** Takes the description of a real swarm. */
function Description(): JSX.Element {
  const { session, w } = useRehearsal();
  const draft = session.draft.value;
  const { swarm } = draft;
  const isStackFile = /^\uFEFF?services:/m.test(swarm);
  return (
    <>
      <p>{w.swarm.run}</p>
      <Snippet text={saveTwinLine} />
      {swarm.length > longestShown ? (
        <p class="row">
          <span class="grow">{fill(w.swarm.loaded, { n: Math.round(swarm.length / 1000) })}</span>
          <button type="button" class="btn s" onClick={() => session.load({ ...draft, swarm: '' })}>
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
              session.load({ ...asStack(draft, draft.fileName, swarm), swarm: '', target: 'empty' });
              session.tab.value = 'stack';
            }}
          >
            {w.swarm.rehearseIt}
          </button>
        </p>
      )}
      <p class="mute">{w.swarm.privacy}</p>
    </>
  );
}
