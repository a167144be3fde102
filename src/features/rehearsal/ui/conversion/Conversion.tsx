import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Change } from '../../model/convert/index.ts';
import { refusalWords } from '../../model/convert/words/refusals.ts';
import type { Converted } from '../../model/project/convert-project.ts';
import { split } from '../state/change-list.ts';
import type { Compose } from '../state/draft.ts';
import { pathsOf } from '../state/kinds.ts';
import { textAt } from '../state/open-files.ts';
import { fill } from '../../../../ui/words/index.ts';
import { commonWords } from '../../../../ui/words/sections/common.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { lazy } from '../../../../ui/controls/lazy.tsx';
import { useRehearsal } from '../context.ts';
import { Folded } from '../parts.tsx';
import { ChangeList, Registry } from './ChangeList.tsx';
import { Selection } from './Selection.tsx';
import { useChanges } from './use-changes.ts';
import * as boxCss from '../../../../ui/controls/box.module.css';
import * as conversionCss from '../conversion.module.css';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as css from '../rehearsal-report.module.css';

const Guide = lazy(() => import('./Guide.tsx'));

const sampleSuffix = /[-._](sample|example|template|dist)$/;

/** Like `split`, but a question stays where it first appeared, so that nothing moves under the pointer once it's answered. */
function useSplit(changes: readonly Change[], test: (change: Change) => boolean): [Change[], Change[]] {
  const [places] = useState(() => new Map<string, boolean>());
  const [passing] = split(changes, test);
  for (const change of changes) {
    const id = change.decision?.groupId;
    if (id !== undefined && !places.has(id)) places.set(id, passing.includes(change));
  }
  const isOpen = ({ decision }: Change): boolean => decision !== undefined && decision.chosen === undefined;
  return split(changes, (change) => isOpen(change) || (places.get(change.decision?.groupId ?? '') ?? test(change)));
}

/** What the owner has to answer before the project can be converted and rehearsed. */
export function Questions(): JSX.Element | null {
  const { session, w } = useRehearsal();
  const { conversion, compose } = session.draft.value;
  if (!conversion || !compose) return null;
  const { result, survey } = conversion;
  if (!result.ok) {
    const { missingFile, message } = result;
    return (
      <>
        <div class={`row ${formsCss.wrapping} ${css.nextSteps}`}>
          {missingFile !== undefined && <AddFile path={missingFile} />}
          {survey.variables.some((name) => message.en.includes(name)) && (
            <button type="button" class="btn primary" onClick={() => session.showTab('variables')}>
              {w.project.setVariables}
            </button>
          )}
          {message.en === refusalWords.registry.en && <Registry />}
        </div>
        <Selection />
      </>
    );
  }
  return <Decisions converted={result} choices={compose.choices} />;
}

function Decisions({ converted, choices }: { converted: Converted; choices: Compose['choices'] }): JSX.Element {
  const { session, w } = useRehearsal();
  const isAsked = ({ decision }: Change): boolean =>
    decision !== undefined &&
    (decision.chosen === undefined || decision.id === 'images' || Object.hasOwn(choices, decision.id));
  const [asked, others] = useSplit(useChanges(converted, session.draft.value.stack), isAsked);
  const idOf = ({ decision }: Change): string => `${decision!.groupId} ${decision!.ownId}`;
  return (
    <>
      <Selection />
      <section class={boxCss.box}>
        <h3 class="vh">{w.project.decisions}</h3>
        <ChangeList changes={asked.toSorted((a, b) => idOf(a).localeCompare(idOf(b)))} />
      </section>
      <AttentionFirst changes={others} />
    </>
  );
}

/** What needs attention, and the routine changes folded below it. */
function AttentionFirst({ changes }: { changes: readonly Change[] }): JSX.Element {
  const { w } = useRehearsal();
  const [notable, routine] = useSplit(changes, ({ needsAttention }) => needsAttention);
  return (
    <>
      {notable.length > 0 && (
        <section class={boxCss.box}>
          <header>
            <h3>{w.project.attention}</h3>
          </header>
          <ChangeList changes={notable} />
        </section>
      )}
      {routine.length > 0 && (
        <Folded {...w.project.routine} count={routine.length}>
          <ChangeList changes={routine} />
        </Folded>
      )}
    </>
  );
}

export function AddFile({ path }: { path: string }): JSX.Element {
  const { session, w } = useRehearsal();
  const draft = session.draft.value;
  const sample = pathsOf(draft).find((each) => each !== path && each.replace(sampleSuffix, '') === path);
  const copy = async (from: string): Promise<void> => {
    const text = await textAt(draft, from);
    session.edit({ texts: { ...session.draft.value.texts, [path]: text } });
    session.showFile(path);
  };
  return (
    <>
      <button type="button" class="btn primary" onClick={() => session.showFile(path)}>
        <Icon name="plus" size={14} />
        {fill(w.project.addFile, { name: path })}
      </button>
      {sample !== undefined && !pathsOf(draft).includes(path) && (
        // A sample that can't be opened says why in its own tab.
        <button type="button" class="btn" onClick={() => void copy(sample).catch(() => session.showFile(sample))}>
          {fill(w.project.fromSample, { name: sample })}
        </button>
      )}
    </>
  );
}

/** What a finished conversion must say without being asked. */
export function ConversionNotices({ converted: { replaced, changes } }: { converted: Converted }): JSX.Element {
  const { session, locale, w } = useRehearsal();
  const unset = changes.find(({ kind }) => kind === 'unset-variable');
  return (
    <>
      {replaced.length > 0 && (
        <p class={`${css.banner} ${css.warn}`}>{fill(w.project.replaced, { keys: replaced.join(', ') })}</p>
      )}
      {unset && (
        <p class={`${css.banner} ${css.warn}`}>
          <span class="grow">{unset.what[locale]}</span>
          <button type="button" class="btn s" onClick={() => session.showTab('variables')}>
            {w.project.setVariables}
          </button>
        </p>
      )}
    </>
  );
}

const unfinished = { running: 'comparing', cancelled: 'comparisonCancelled', crashed: 'notCompared' } as const;

/** Whether the stack gives each container what Compose does. */
export function Compared(): JSX.Element {
  const { session, locale, w } = useRehearsal();
  const comparison = session.comparison.value;
  const { verdict, text } =
    typeof comparison === 'object'
      ? { verdict: comparison.verdict, text: comparison.summary[locale] }
      : { verdict: comparison ?? 'running', text: w.project[unfinished[comparison ?? 'running']] };
  return (
    <p class={conversionCss.compared} data-verdict={verdict} role="status">
      <Icon name={verdict === 'same' ? 'check' : verdict === 'running' ? 'clock' : 'faults'} size={16} />
      <span>
        <b>{w.project.compared}</b> {text}
      </span>
    </p>
  );
}

/** The list of changes and DEPLOY.md. */
export function ConversionDetails({ converted }: { converted: Converted }): JSX.Element {
  const { session, locale, w } = useRehearsal();
  const { stack } = session.draft.value;
  const changes = useChanges(converted, stack);
  const [hasOpened, setOpened] = useState(false);
  return (
    <>
      <Selection />
      <AttentionFirst changes={changes} />
      <Folded {...w.project.guide} onToggle={() => setOpened(true)}>
        {hasOpened && <Guide parts={converted.guide} stack={stack} t={commonWords[locale]} />}
      </Folded>
    </>
  );
}
