import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Mistake } from '../../../../course/mistakes.ts';
import { isTextFile, languageOf } from '../../../../course/files/names.ts';
import { localeOf } from '../../../../i18n/text.ts';
import { siteRoot } from '../../../../ui/layout/site-root.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { lessonEditorWords } from '../../words/index.ts';
import { draftFrom, textIn } from '../form/json-edits.ts';
import { deserialize, exerciseIn, kindOf, namesIn } from './draft.ts';
import { EarlierDrafts } from './EarlierDrafts.tsx';
import type { EditorProps } from './editor-props.ts';
import { exampleIn } from './example.ts';
import { Files, formTab, type Place } from './Files.tsx';
import { Findings, mistakesOf } from './Findings.tsx';
import { openDraft } from './open-draft.ts';
import { Preview } from './Preview.tsx';
import { Session } from './session.ts';
import { Toolbar } from './Toolbar.tsx';
import { useStoredDraft } from './use-stored-draft.ts';
import * as css from '../workshop.module.css';

async function startSession(locale: Locale, embed: string): Promise<Session> {
  const { stored, wanted } = await openDraft();
  const startWorker = (): Worker => new Worker(`${embed}tools.js`, { name: 'prove' });
  const session = new Session(stored, exampleIn(locale, wanted), locale, startWorker);
  if (!wanted || kindOf(session.draft.value) === wanted) return session;
  const earlier = stored.earlier.value.find(({ text }) => {
    const draft = deserialize(text);
    return draft && kindOf(draft) === wanted;
  });
  if (earlier) session.reopen(earlier.text);
  else session.replace(exampleIn(locale, wanted));
  return session;
}

/** Edits a lesson or an exercise, beside a preview that follows it. */
export default function Editor({ locale, t }: Pick<EditorProps, 'locale' | 't'>): JSX.Element {
  const [session, setSession] = useState<Session>();
  const embed = `${siteRoot().href}embed/v1/`;
  useEffect(() => void startSession(locale, embed).then(setSession), [locale, embed]);
  return session ? <Parts {...{ session, embed, locale, t }} w={lessonEditorWords[locale]} /> : <p>{t.loading}</p>;
}

function Parts(props: EditorProps): JSX.Element {
  const { session, locale } = props;
  useStoredDraft(session.stored, session.showStored);
  useEffect(() => {
    session.read();
    return () => session.close();
  }, [session]);
  const titleOf = (text: string): string => {
    const draft = deserialize(text);
    const json = draft && exerciseIn(draft);
    return json === undefined ? (draft?.id ?? '') : textIn(draftFrom(json)?.['title'], locale);
  };
  return (
    <div class={css.lessonEditor}>
      <Toolbar {...props} />
      <EarlierDrafts {...{ locale, titleOf }} stored={session.stored} onOpen={(text) => session.reopen(text)} />
      <Panes key={session.generation.value} {...props} />
    </div>
  );
}

function Panes(props: EditorProps): JSX.Element {
  const { session, embed, locale, w } = props;
  const texts = namesIn(session.draft.value).filter(isTextFile);
  const firstText = texts.find((name) => languageOf(name) === session.language.value) ?? texts[0];
  const [place, setPlace] = useState<Place>({ file: firstText ?? formTab });
  const go = (next: Place): void => {
    setPlace(next);
    // The preview shows the translation that was opened last.
    if (isTextFile(next.file)) session.setLanguage(languageOf(next.file));
  };
  const goToMistake = ({ file, line }: Mistake): void => go({ file, line });
  return (
    <div class={css.panes}>
      <div class={css.source}>
        <Files {...props} place={place} onPlace={go} mistakes={mistakesOf(session)} />
        <Findings {...{ session, locale, w }} onPick={goToMistake} />
      </div>
      <Preview {...{ session, w }} address={`${embed}${locale}/?preview`} locale={localeOf(session.language.value)} />
    </div>
  );
}
