import { useEffect, useMemo, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { exerciseFragment } from '../../../../sharing/exercise-address.ts';
import { attributeText } from '../../../../text/escape.ts';
import { saveFile } from '../../../../ui/controls/save-file.ts';
import { CodeToCopy } from '../../../../ui/sharing/CodeToCopy.tsx';
import { packageMaker } from '../../../../ui/sharing/package-maker.ts';
import { ValuesGate } from '../../../../ui/sharing/ValuesGate.tsx';
import { workshopWords } from '../../words/index.ts';
import { draftFrom, textIn, type Json } from '../form/json-edits.ts';
import { exerciseIn } from './draft.ts';
import type { EditorProps } from './editor-props.ts';
import { ownValuesInExercise } from './exercise-values.ts';
import { mistakesOf } from './Findings.tsx';
import * as sharingCss from '../../../../ui/sharing/sharing.module.css';
import * as css from '../workshop.module.css';

/** An exercise as lines for one's own page, as a link, and as files. */
export default function ExerciseExport(props: EditorProps): JSX.Element {
  const { session, locale } = props;
  const w = workshopWords[locale];
  const draft = session.draft.value;
  const source = exerciseIn(draft) ?? '';
  const proof = session.proof.value;
  const hasBeenRead = session.reading.value?.lesson?.exercise?.source === source;
  // Once for each draft, so that a cancelled proof stays cancelled.
  useEffect(() => {
    if (hasBeenRead && session.proof.peek() === undefined) session.prove();
  }, [session, hasBeenRead, draft]);
  // Readers only get what has passed its proof.
  const checked = typeof proof === 'object' && proof.mistakes.length === 0 ? proof.lesson?.exercise?.source : undefined;
  const exercise = useMemo(() => draftFrom(checked ?? ''), [checked]);
  const found = useMemo(() => ownValuesInExercise(exercise), [exercise]);
  const hasMistakes = mistakesOf(session).length > 0;
  return (
    <section class={`${sharingCss.share} ${css.share}`} aria-label={w.take}>
      {checked !== undefined && exercise ? (
        <ValuesGate {...{ locale, found }}>
          {() => <Published {...props} {...{ exercise }} source={checked} />}
        </ValuesGate>
      ) : (
        <p role="status">{hasMistakes ? w.takeFirst : w.unproved}</p>
      )}
      {/* With mistakes too, since this may be the only way to keep it. */}
      <button type="button" class="btn" onClick={() => saveFile('exercise.json', source, 'application/json')}>
        {w.saveJson}
      </button>
    </section>
  );
}

function Published({
  source,
  exercise,
  embed,
  locale,
  t,
}: EditorProps & { source: string; exercise: Json }): JSX.Element {
  const w = workshopWords[locale];
  const [state, setState] = useState<'' | 'making' | 'failed'>('');
  /** Empty if the exercise is too large for an address. */
  const [address, setAddress] = useState('');
  useEffect(() => {
    let isLatest = true;
    exerciseFragment(JSON.stringify(exercise)).then(
      (fragment) => isLatest && setAddress(`${embed}${locale}/${fragment}`),
      () => isLatest && setAddress(''),
    );
    return () => (isLatest = false);
  }, [exercise, embed, locale]);
  const title = textIn(exercise['title'], locale);
  // A text in the exercise could otherwise end the script element.
  const json = source.trim().replaceAll('<', String.raw`\u003c`);
  const codes = {
    element: `<script src="${embed}embed.js" async></script>
<swarm-lab lang="${locale}">
<script type="application/json">
${json}
</script>
</swarm-lab>`,
    frame: `<iframe src="${attributeText(address)}" title="${attributeText(title)}"
  width="100%" height="420" style="border: 0" loading="lazy" allow="clipboard-write"></iframe>`,
    link: address,
  };
  const save = async (): Promise<void> => {
    setState('making');
    try {
      const make = await packageMaker(embed);
      saveFile('exercise.zip', await make(source, locale, embed), 'application/zip');
      setState('');
    } catch {
      setState('failed');
    }
  };
  return (
    <>
      {(address === '' ? (['element'] as const) : (['element', 'frame', 'link'] as const)).map((kind) => (
        <CodeToCopy key={kind} label={w[kind]} code={codes[kind]} t={t} />
      ))}
      <div class="row">
        <button
          type="button"
          class="btn"
          aria-disabled={state === 'making'}
          onClick={() => state !== 'making' && void save()}
        >
          {w.savePackage}
        </button>
        <p role="status">{state === 'making' ? w.making : state === 'failed' ? w.notPackaged : ''}</p>
      </div>
    </>
  );
}
