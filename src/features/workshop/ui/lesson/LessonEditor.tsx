import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Mistake } from '../../../../course/mistakes.ts';
import { isTextFile, languageOf } from '../../../../course/files/names.ts';
import { localeOf } from '../../../../i18n/text.ts';
import { siteRoot } from '../../../../ui/layout/site-root.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { lessonEditorWords, type LessonEditorWords } from '../../words/index.ts';
import { EarlierDrafts } from '../EarlierDrafts.tsx';
import { useStoredDraft } from '../use-stored-draft.ts';
import { deserialize, namesIn } from './draft.ts';
import { exampleIn } from './example.ts';
import { Files, type Place } from './Files.tsx';
import { Findings, mistakesOf } from './Findings.tsx';
import { Preview } from './Preview.tsx';
import { LessonSession } from './session.ts';
import { Toolbar } from './Toolbar.tsx';

const embed = (): string => `${siteRoot().href}embed/v1/`;

/** Edits a lesson's folder, beside a preview that follows it. */
export default function LessonEditor({ locale }: { locale: Locale }): JSX.Element {
  const w = lessonEditorWords[locale];
  const [session] = useState(
    () => new LessonSession(exampleIn(locale), locale, () => new Worker(`${embed()}tools.js`, { name: 'prove' })),
  );
  useStoredDraft(session.stored, session.showStored);
  useEffect(() => {
    session.read();
    return () => session.close();
  }, [session]);
  return (
    <div class="lesson-editor">
      <Toolbar {...{ session, locale, w }} />
      <EarlierDrafts
        locale={locale}
        stored={session.stored}
        titleOf={(text) => deserialize(text)?.id ?? ''}
        onOpen={(text) => session.replace(deserialize(text) ?? exampleIn(locale))}
      />
      <Panes key={session.generation.value} {...{ session, locale, w }} />
    </div>
  );
}

function Panes({ session, locale, w }: { session: LessonSession; locale: Locale; w: LessonEditorWords }): JSX.Element {
  const texts = namesIn(session.draft.value).filter(isTextFile);
  const firstText = texts.find((name) => languageOf(name) === session.language.value) ?? texts[0]!;
  const [place, setPlace] = useState<Place>({ file: firstText });
  const go = (next: Place): void => {
    setPlace(next);
    // The preview shows the translation that was opened last.
    if (isTextFile(next.file)) session.setLanguage(languageOf(next.file));
  };
  const goToMistake = ({ file, line }: Mistake): void => go({ file, line });
  return (
    <div class="panes">
      <div class="source">
        <Files {...{ session, place, w }} onPlace={go} mistakes={mistakesOf(session)} />
        <Findings {...{ session, w }} onPick={goToMistake} />
      </div>
      <Preview {...{ session, w }} address={`${embed()}${locale}/?preview`} locale={localeOf(session.language.value)} />
    </div>
  );
}
