import { useEffect, useMemo, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { openDraft } from '../open-draft.ts';
import { hostCounts, hostNames } from '../../../../lessons/formats/exercise/hosts.ts';
import { readExercise } from '../../../../lessons/formats/exercise/index.ts';
import { markdownWarnings } from '../../../../lessons/formats/exercise/warnings.ts';
import { exerciseFragment } from '../../../../sharing/exercise-address.ts';
import { dataPassage, findSecrets } from '../../../../sharing/secrets/index.ts';
import { SecretsGate } from '../../../../ui/sharing/SecretsGate.tsx';
import { siteRoot } from '../../../../ui/layout/site-root.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { lessonEditorWords, workshopWords, type WorkshopWords } from '../../words/index.ts';
import { EarlierDrafts } from '../EarlierDrafts.tsx';
import { useStoredDraft } from '../use-stored-draft.ts';
import { ActionsField } from './ActionsField.tsx';
import { changed, draftFrom, objects, textIn, written, type Json } from './draft.ts';
import { Field, TextField, type Form } from './Field.tsx';
import { mistakeInForm } from './places.ts';
import { Problems, Proof } from './Proof.tsx';
import { StepForm } from './StepForm.tsx';
import { TakeAway } from './TakeAway.tsx';

const example = ({ example: texts }: WorkshopWords): string =>
  written({
    title: texts.title,
    engine: 29,
    hosts: 3,
    setup: ['docker service create --name shop --replicas 2 nginx'],
    steps: [
      {
        title: texts.step,
        text: texts.text,
        checks: [['conv', 'shop', 6]],
        hint: texts.hint,
        solution: ['docker service scale shop=6'],
      },
    ],
  });

const bringIntoView = (frame: HTMLElement | null): void => frame?.scrollIntoView({ block: 'center' });

interface Props {
  readonly locale: Locale;
  /** The label of the Copy button, before and after copying. */
  readonly copy: readonly [copy: string, copied: string];
}

/** Writes an exercise: as a form and as JSON, which follow each other. */
export default function Workshop({ locale, copy }: Props): JSX.Element {
  const w = workshopWords[locale];
  const [stored] = useState(() => openDraft('swarmbox:workshop'));
  const [source, show] = useState(() => stored.text ?? example(w));
  useStoredDraft(stored, show);
  const setSource = (text: string): void => {
    show(text);
    void stored.save(text);
  };
  const replace = (text: string): void => {
    show(text);
    void stored.replace(text);
  };
  const [address, setAddress] = useState('');
  /** The address that is being tried. */
  const [tried, setTried] = useState('');
  const root = siteRoot().href;
  const embed = `${root}embed/v1/`;
  const draft = useMemo(() => draftFrom(source), [source]);
  const { mistakes, warnings } = useMemo(() => {
    const read = readExercise(source);
    return 'mistakes' in read
      ? { mistakes: read.mistakes, warnings: [] }
      : { mistakes: [], warnings: markdownWarnings(read) };
  }, [source]);
  const sound = mistakes.length === 0;
  const found = useMemo(() => findSecrets([dataPassage(draft)]), [draft]);
  useEffect(() => {
    if (!sound) return undefined;
    let isLatest = true;
    exerciseFragment(JSON.stringify(draft)).then(
      (fragment) => isLatest && setAddress(`${embed}${locale}/${fragment}`),
      // The exercise is too large for an address.
      () => isLatest && setAddress(''),
    );
    return () => (isLatest = false);
  }, [draft, sound, embed, locale]);
  const theme = document.documentElement.dataset['theme'] ?? 'auto';
  return (
    <div class="workshop">
      <div class="fields">
        {draft ? (
          <ExerciseForm {...{ draft, mistakes, locale, w }} onChange={(next) => setSource(written(next))} />
        ) : (
          <p role="status">{w.unreadable}</p>
        )}
      </div>
      <div class="fields beside">
        <label>
          <span>{w.json}</span>
          <textarea
            class="mono"
            rows={18}
            spellcheck={false}
            value={source}
            aria-invalid={!sound}
            aria-describedby="workshop-json workshop-mistakes"
            onInput={(event) => setSource(event.currentTarget.value)}
          />
          <small id="workshop-json">{w.jsonHint}</small>
        </label>
        <div id="workshop-mistakes">
          <p role="alert" class="mistake">
            {!stored.isStored.value && lessonEditorWords[locale].notStored}
          </p>
          <p role="status">{sound ? w.fine : fill(w.mistakes, { n: mistakes.length })}</p>
          {!sound && (
            <ul class="mistake">
              {mistakes.map((each) => (
                <li key={JSON.stringify(each)}>{mistakeInForm(each, locale)}</li>
              ))}
            </ul>
          )}
          <div role="status" class="warnings">
            {warnings.length > 0 && (
              <>
                <p>{fill(w.warnings, { n: warnings.length })}</p>
                <Problems problems={warnings} locale={locale} w={w} />
              </>
            )}
          </div>
        </div>
        <div class="row">
          <button
            type="button"
            class="btn primary"
            aria-disabled={!sound || address === ''}
            onClick={() => sound && setTried(address)}
          >
            {w.tryIt}
          </button>
          <Proof {...{ source, sound, root, locale, w }} />
          <button type="button" class="btn quiet" onClick={() => confirm(w.sure) && replace(example(w))}>
            {w.startAgain}
          </button>
        </div>
        <EarlierDrafts
          {...{ locale, stored }}
          titleOf={(text) => textIn(draftFrom(text)?.['title'], locale)}
          onOpen={replace}
        />
        {tried !== '' && (
          // Another fragment alone would not load the frame again.
          <iframe
            key={tried}
            title={w.tried}
            // The lab starts when the whole poster can be seen.
            ref={bringIntoView}
            src={tried.replace('#', `?run=visible&theme=${theme}#`)}
            allow="clipboard-write"
          />
        )}
        <details class="share">
          <summary>{w.take}</summary>
          {sound && draft ? (
            <SecretsGate {...{ locale, found }}>
              {() => (
                <TakeAway {...{ source, address, embed, locale, w, copy }} title={textIn(draft['title'], locale)} />
              )}
            </SecretsGate>
          ) : (
            <p>{w.takeFirst}</p>
          )}
        </details>
      </div>
    </div>
  );
}

function ExerciseForm(
  props: Pick<Form, 'draft' | 'mistakes' | 'locale' | 'w'> & { onChange: (draft: Json) => void },
): JSX.Element {
  const { draft, w, onChange } = props;
  const form: Form = {
    ...props,
    hosts: hostNames(hostCounts(draft['hosts'] ?? 3)),
    change: (path, value) => onChange(changed(draft, path, value) as Json),
  };
  const steps = objects(draft['steps']);
  const { hosts = 3 } = draft;
  const field = (name: string): { form: Form; path: string[]; place: string; value: unknown } => ({
    form,
    path: [name],
    place: name,
    value: draft[name],
  });
  return (
    <>
      <TextField {...field('title')} label={w.title} />
      {typeof hosts !== 'object' && (
        <Field
          form={form}
          label={w.hosts}
          place="hosts"
          type="number"
          value={typeof hosts === 'number' ? String(hosts) : ''}
          onInput={(text) => form.change(['hosts'], text === '' ? '' : Number(text))}
        />
      )}
      <ActionsField {...field('setup')} label={w.setup} note={w.setupHint} rows={3} />
      {steps.map((step, i) => (
        <StepForm key={i} {...{ form, step, i }} count={steps.length} />
      ))}
      <button
        type="button"
        class="btn"
        onClick={() => form.change(['steps'], [...steps, { title: w.example.newStep }])}
      >
        {w.addStep}
      </button>
    </>
  );
}
