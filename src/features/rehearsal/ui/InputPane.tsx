import { useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { EncodingError } from '../../../text/text-file.ts';
import { variablesIn } from '../model/env-file.ts';
import { assumedName, emptyDraft, missingInput, normalized, usedVariables } from './state/draft.ts';
import { examples, type ExampleName } from './state/examples.ts';
import type { InputTab, RehearsalSession } from './state/session.ts';
import { textIn } from '../../../ui/controls/read-text-file.ts';
import { fill } from '../../../ui/words/index.ts';
import { commonWords } from '../../../ui/words/sections/common.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { Tabs } from '../../../ui/controls/Tabs.tsx';
import { lazy } from '../../../ui/controls/lazy.tsx';
import { useRehearsal } from './context.ts';
import { MenuButton } from './MenuButton.tsx';
import { SwarmTab } from './SwarmTab.tsx';
import { VariablesTab } from './VariablesTab.tsx';

const StackEditor = lazy(() => import('./StackEditor.tsx'));

const tabs = ['stack', 'before', 'swarm', 'variables'] as const;
const sizes = [1, 2, 3, 5, 7];
/** In bytes. A larger stack file is a mistake, and would make the page slow. */
const largestFile = 1_000_000;

/** Puts an opened file into the tab that's in front. */
function take(session: RehearsalSession, tab: InputTab, text: string, fileName: string): void {
  if (tab === 'variables')
    return session.load({ variables: { ...session.draft.value.variables, ...variablesIn(text) } });
  if (tab === 'swarm') return session.load({ swarm: text, target: 'imported' });
  if (tab === 'before') return session.load({ before: normalized(text) });
  session.load({ stack: normalized(text), fileName });
}

/** The left pane: what to deploy, and where. */
export function InputPane({ isKept }: { isKept: boolean }): JSX.Element {
  const { session, locale, w } = useRehearsal();
  const t = commonWords[locale];
  const [problem, setProblem] = useState('');
  const picker = useRef<HTMLInputElement>(null);
  const draft = session.draft.value;
  const tab = session.tab.value;
  const open = async (file: File | undefined): Promise<void> => {
    if (!file) return;
    setProblem('');
    const { name, size } = file;
    if (size > (tab === 'swarm' ? 128 : 1) * largestFile) return setProblem(fill(w.files.tooLarge, { name }));
    try {
      take(session, tab, await textIn(file), name);
    } catch (error) {
      setProblem(fill(error instanceof EncodingError ? w.files.notText : w.files.unreadable, { name }));
    }
  };
  const load = (example?: ExampleName): void => {
    setProblem('');
    session.tab.value = 'stack';
    session.load({ ...emptyDraft, ...(example && examples[example]) });
  };
  const variables = usedVariables(draft).length;
  const notes = { stack: draft.fileName, before: '', swarm: '', variables: variables > 0 ? String(variables) : '' };
  return (
    <section class="input-pane" aria-label={w.panes.input}>
      <Settings />
      <div class="tabs">
        <Tabs
          label={w.tabs.label}
          tabs={tabs.map((id) => ({ id, label: w.tabs[id], note: notes[id] }))}
          selected={tab}
          panel="input-tab"
          onSelect={(id) => (session.tab.value = id as InputTab)}
        />
      </div>
      <div
        id="input-tab"
        role="tabpanel"
        aria-label={w.tabs[tab]}
        onDragOver={(event) => event.dataTransfer?.types.includes('Files') && event.preventDefault()}
        // The editor would insert the file at the cursor.
        onDropCapture={(event) => {
          const file = event.dataTransfer?.files[0];
          if (!file) return;
          event.preventDefault();
          event.stopPropagation();
          void open(file);
        }}
      >
        {(['stack', 'before'] as const).map((file) => (
          <div key={file} hidden={tab !== file}>
            <StackEditor file={file} t={t} />
          </div>
        ))}
        {tab === 'swarm' && <SwarmTab />}
        {tab === 'variables' && <VariablesTab />}
      </div>
      {tab === 'stack' && <Legend />}
      {tab === 'before' && <p class="hint">{w.beforeHints[draft.target]}</p>}
      <div role="status">
        {problem !== '' && <p class="hint bad">{problem}</p>}
        {!isKept && <p class="hint bad">{w.notKept}</p>}
        <Replaced />
      </div>
      <div class="actions">
        <button type="button" class="btn quiet s" title={w.files.hints[tab]} onClick={() => picker.current!.click()}>
          <Icon name="folder" size={14} />
          {w.files.open}
        </button>
        <input
          type="file"
          hidden
          ref={picker}
          onChange={({ currentTarget }) => {
            void open(currentTarget.files?.[0]);
            // Otherwise, choosing the same file again would do nothing.
            currentTarget.value = '';
          }}
        />
        <MenuButton
          id="examples-menu"
          class="btn quiet s"
          label={w.examplesButton}
          items={(Object.keys(examples) as ExampleName[]).map((id) => ({
            ...w.examples[id],
            onSelect: () => load(id),
          }))}
        />
        <button type="button" class="btn quiet s" onClick={() => load()}>
          {w.startOver}
        </button>
        <span class="grow" />
        <RehearseButton />
      </div>
    </section>
  );
}

function RehearseButton(): JSX.Element {
  const { session, w } = useRehearsal();
  const hasRun = session.report.value !== undefined || session.attempt.value !== undefined;
  const isDue = !missingInput(session.draft.value) && (!hasRun || session.outdated.value !== undefined);
  return (
    <button
      type="button"
      class={isDue ? 'btn primary' : 'btn'}
      title="Ctrl+Enter"
      aria-keyshortcuts="Control+Enter Meta+Enter"
      onClick={() => session.rehearse()}
    >
      {hasRun ? w.again : w.start}
    </button>
  );
}

function Settings(): JSX.Element {
  const { session, w } = useRehearsal();
  const { target, nodes, name, fileName, prune } = session.draft.value;
  return (
    <div class="settings">
      <div class="row">
        <span id="target-label">{w.target}</span>
        <div class="seg" role="group" aria-labelledby="target-label">
          {(['empty', 'imported'] as const).map((each) => (
            <button
              type="button"
              key={each}
              aria-pressed={target === each}
              onClick={() => {
                session.edit({ target: each });
                if (each === 'imported') session.tab.value = 'swarm';
                else if (session.tab.value === 'swarm') session.tab.value = 'stack';
              }}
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
        <label for="stack-name">{w.name}</label>
        <input
          id="stack-name"
          class="mono"
          value={name}
          placeholder={fill(w.assumed, { value: assumedName(fileName) })}
          spellcheck={false}
          autocapitalize="off"
          autocomplete="off"
          onInput={({ currentTarget }) => session.edit({ name: currentTarget.value })}
        />
        <label class="prune" title={w.pruneHint}>
          <input type="checkbox" checked={prune} onChange={() => session.edit({ prune: !prune })} />
          <span class="mono">--prune</span>
          <span class="vh">{w.pruneHint}</span>
        </label>
      </div>
    </div>
  );
}

function Legend(): JSX.Element {
  const { legend } = useRehearsal().w;
  return (
    <p class="hint marks">
      <span>
        <i class="changed-mark" />
        {legend.changed}
      </span>
      <span>
        <i class="number error" />
        <i class="number warning" />
        {legend.caused}
      </span>
      <span>
        <i class="risk-mark" />
        {legend.risk}
      </span>
    </p>
  );
}

/** Offers to undo a replacement of the inputs. The report does that for a fix. */
function Replaced(): JSX.Element | null {
  const { session, w } = useRehearsal();
  const kind = session.undoable.value?.kind;
  if (kind === undefined || kind === 'fixed') return null;
  return (
    <p class="hint">
      <span class="grow">{w.undoable[kind]}</span>
      <button type="button" class="line-link" onClick={() => session.undo()}>
        {w.undo}
      </button>
    </p>
  );
}
