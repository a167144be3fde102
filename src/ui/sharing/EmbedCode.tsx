import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { folderOf } from '../../lessons/model/folder.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { attributeText } from '../../text/escape.ts';
import { pageAddress, siteRoot } from '../layout/site-root.ts';
import { useLesson } from '../lab/context.tsx';
import { fill, type Locale, type Messages } from '../words/index.ts';
import { sharingWords } from '../words/sections/sharing.ts';
import { saveFile } from '../controls/save-file.ts';
import { CodeToCopy } from './CodeToCopy.tsx';
import { embeddedLanguage } from './embedded-language.ts';
import { frameHeights } from './frame-heights.ts';
import { packageMaker } from './package-maker.ts';
import * as css from './sharing.module.css';

/** The HTML with which other sites embed this lesson or challenge. */
export function EmbedCode({ locale, lesson, t }: { locale: Locale; lesson: Lesson; t: Messages }): JSX.Element {
  const w = sharingWords[locale];
  const [state, setState] = useState<'' | 'making' | 'failed'>('');
  const isChallenge = lesson.kind === 'challenge';
  // A challenge always shows its text, so its code asks for the room.
  const [hasText, setHasText] = useState(isChallenge);
  const root = siteRoot().href;
  const embed = `${root}embed/v1/`;
  const { id } = lesson;
  const title = attributeText(lesson.title[locale]);
  const shownStep = useLesson()?.shownStep ?? '';
  const step = shownStep === lesson.steps[0]!.id ? '' : shownStep;
  const query = new URLSearchParams({ ...(step && { step }), ...(hasText && { text: 'full' }) }).toString();
  const codes = {
    element: `<script src="${embed}embed.js" async></script>
<swarm-lab lesson="${id}"${step && ` step="${step}"`}${hasText ? ' text="full"' : ''} lang="${locale}">
  <a href="${pageAddress(`${folderOf(lesson)}/`)}">${title}</a>
</swarm-lab>`,
    frame: `<iframe src="${embed}${locale}/${id}/${query && attributeText(`?${query}`)}" title="${title}"
  width="100%" height="${frameHeights[hasText ? 'text' : 'goals']}" style="border: 0" loading="lazy" allow="clipboard-write"></iframe>`,
  };
  const own = document.documentElement.lang;
  // The top bar links to the course's other languages.
  const others = [...document.querySelectorAll<HTMLAnchorElement>('a[hreflang]')].map((link) => link.hreflang);
  const embedded = embeddedLanguage(own, others);
  const nameOf = (language: string): string => new Intl.DisplayNames(locale, { type: 'language' }).of(language)!;
  const zip = `${id}-${own}.zip`;
  const save = async (): Promise<void> => {
    setState('making');
    try {
      const make = await packageMaker(embed);
      saveFile(zip, await make(lesson, locale, embed), 'application/zip');
      setState('');
    } catch {
      setState('failed');
    }
  };
  return (
    <details>
      <summary>{isChallenge ? w.embedChallenge : w.embed}</summary>
      <p>{isChallenge ? w.embedChallengeText : w.embedText}</p>
      {embedded !== own && (
        <p class={css.otherLanguage}>{fill(w.otherLanguage, { embedded: nameOf(embedded), own: nameOf(own) })}</p>
      )}
      {!isChallenge && (
        <label class={css.tick}>
          <input type="checkbox" checked={hasText} onChange={(event) => setHasText(event.currentTarget.checked)} />
          {w.withText}
        </label>
      )}
      {(['element', 'frame'] as const).map((kind) => (
        <CodeToCopy key={kind} label={w[kind]} code={codes[kind]} t={t} />
      ))}
      <p>{w.packageText}</p>
      {embedded === own ? (
        <button
          type="button"
          class="btn"
          aria-disabled={state === 'making'}
          onClick={() => state !== 'making' && void save()}
        >
          {w.package}
        </button>
      ) : (
        <CodeToCopy
          label={fill(w.packageCommand, { own: nameOf(own) })}
          code={`npx --no -- swarmbox scorm ${folderOf(lesson)} ${zip} --lang ${own}`}
          t={t}
        />
      )}
      <p role="status">{state === 'making' ? w.makingPackage : state === 'failed' ? t.failed : ''}</p>
    </details>
  );
}
