import type { JSX } from 'preact';
import {
  emptyDraft,
  finishedConversion,
  isBlank,
  missingInput,
  needsConversion,
  usedVariables,
  type Draft,
} from './state/draft.ts';
import { exampleDrafts } from './state/example-drafts.ts';
import { asStack, seemsCompose, stackAsProject } from './state/kinds.ts';
import { textAt } from './state/open-files.ts';
import type { InputTab } from './state/session.ts';
import { commonWords } from '../../../ui/words/sections/common.ts';
import { Tabs } from '../../../ui/controls/Tabs.tsx';
import { lazy } from '../../../ui/controls/lazy.tsx';
import { useRehearsal } from './context.ts';
import { FilesTab } from './FilesTab.tsx';
import { MenuButton } from './MenuButton.tsx';
import { OpenButton, OpeningStatus } from './OpenButton.tsx';
import { SwarmTab } from './SwarmTab.tsx';
import { VariablesTab } from './VariablesTab.tsx';
import * as css from './input-pane.module.css';
import * as partsCss from './parts.module.css';
import * as tabsCss from '../../../ui/controls/tabs.module.css';

const StackEditor = lazy(() => import('./StackEditor.tsx'));

function tabsOf({ compose }: Draft): readonly InputTab[] {
  if (!compose) return ['stack', 'files', 'before', 'swarm', 'variables'];
  return compose.base === '' ? ['files', 'swarm', 'variables'] : ['files', 'stack', 'swarm', 'variables'];
}

/** The left pane: what to deploy, and where. */
export function InputPane({ isKept }: { isKept: boolean }): JSX.Element {
  const { session, locale, w, opening } = useRehearsal();
  const t = commonWords[locale];
  const draft = session.draft.value;
  const tabs = tabsOf(draft);
  const tab = tabs.includes(session.tab.value) ? session.tab.value : tabs[0]!;
  const load = (next: Draft): void => {
    opening.status.value = undefined;
    session.tab.value = next.compose ? 'files' : 'stack';
    session.load(next);
  };
  const variables = usedVariables(draft).length;
  const labels = { ...w.tabs, stack: draft.fileName, files: draft.compose ? w.project.tab : w.tabs.files };
  return (
    <section class={css.inputPane} aria-label={w.panes.input}>
      <div class={tabsCss.tabs}>
        <Tabs
          label={w.tabs.label}
          menuLabel={w.tabs.label}
          tabs={tabs.map((id) => ({
            id,
            label: labels[id],
            note: id === 'variables' && variables > 0 ? String(variables) : '',
          }))}
          selected={tab}
          panel="input-tab"
          onSelect={(id) => (session.tab.value = id as InputTab)}
        />
      </div>
      <div id="input-tab" role="tabpanel" aria-label={labels[tab]}>
        {(['stack', 'before'] as const).map((file) => (
          <div key={file} hidden={tab !== file}>
            <StackEditor file={file} t={t} />
          </div>
        ))}
        {tab === 'files' && <FilesTab />}
        {tab === 'swarm' && <SwarmTab />}
        {tab === 'variables' && <VariablesTab />}
      </div>
      {tab === 'stack' && session.report.value && <Legend />}
      {tab === 'before' && <p class={css.hint}>{w.beforeHints[draft.target]}</p>}
      {tab === (draft.compose ? 'files' : 'stack') && <OtherKind />}
      <div role="status">
        {session.pane.value === 'input' && <OpeningStatus class={`${css.hint} ${css.onlyAlone}`} />}
        {!isKept && <p class={`${css.hint} ${css.bad}`}>{w.notKept}</p>}
        <Replaced />
      </div>
      <div class={css.actions}>
        <OpenButton kind="folder" class="btn quiet s" label={w.files.folder} title={w.project.start.folder} />
        <OpenButton kind="files" class="btn quiet s" label={w.files.open} title={w.files.hints[tab]} />
        <MenuButton
          id="examples-menu"
          class="btn quiet s"
          label={w.examplesButton}
          items={(['compose', 'update', 'volume'] as const).map((id) => ({
            ...w.examples[id],
            onSelect: () => load(exampleDrafts[id]),
          }))}
        />
        <button type="button" class="btn quiet s" onClick={() => load(emptyDraft)}>
          {w.startOver}
        </button>
        <RehearseButton />
      </div>
    </section>
  );
}

/** Corrects the page if it has taken a stack file for a Compose project, or the other way round. */
function OtherKind(): JSX.Element | null {
  const { session, w } = useRehearsal();
  const draft = session.draft.value;
  const offer = (text: string, label: string, make: () => Draft | Promise<Draft>): JSX.Element => (
    <p class={css.hint}>
      <span class="grow">{text}</span>
      <button
        type="button"
        class={partsCss.lineLink}
        onClick={() => void Promise.resolve(make()).then((next) => session.load(next))}
      >
        {label}
      </button>
    </p>
  );
  if (!draft.compose) {
    if (isBlank(draft.stack) || !isBlank(draft.before)) return null;
    const text = seemsCompose(draft.stack) ? w.project.seemsCompose : w.project.isCompose;
    return offer(text, w.project.convertIt, () => stackAsProject(draft));
  }
  const [file, ...others] = draft.conversion?.survey.composeFiles ?? [];
  // A stack file's paths are relative to its own folder.
  if (file === undefined || others.length > 0 || file.includes('/')) return null;
  const rehearse = async (): Promise<Draft> => asStack(draft, file, await textAt(draft, file));
  return offer(w.project.isStack, w.project.rehearseIt, rehearse);
}

function RehearseButton(): JSX.Element {
  const { session, w } = useRehearsal();
  const draft = session.draft.value;
  const hasRun = session.report.value !== undefined || session.attempt.value !== undefined;
  const isDue = !missingInput(draft) && ((!hasRun && !draft.conversion) || session.outdated.value !== undefined);
  const converts = draft.compose && (needsConversion(draft) || !finishedConversion(draft));
  return (
    <button
      type="button"
      class={isDue ? 'btn primary' : 'btn'}
      title="Ctrl+Enter"
      aria-keyshortcuts="Control+Enter Meta+Enter"
      onClick={() => session.rehearse()}
    >
      {converts ? w.project.convert : w.start}
    </button>
  );
}

function Legend(): JSX.Element {
  const { legend } = useRehearsal().w;
  return (
    <p class={`${css.hint} ${css.marks}`}>
      <span>
        <i class={css.changedMark} />
        {legend.changed}
      </span>
      <span>
        <i class={partsCss.number} />
        <i class={`${partsCss.number} ${partsCss.warning}`} />
        {legend.caused}
      </span>
      <span>
        <i class={partsCss.riskMark} />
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
    <p class={css.hint}>
      <span class="grow">{w.undoable[kind]}</span>
      <button type="button" class={partsCss.lineLink} onClick={() => session.undo()}>
        {w.undo}
      </button>
    </p>
  );
}
