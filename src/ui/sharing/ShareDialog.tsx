import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { toText, type SharedTest } from '../../sharing/index.ts';
import type { Script, ScriptMoment } from '../../lab/index.ts';
import { fill, type Messages } from '../words/index.ts';
import { sharingWords } from '../words/sections/sharing.ts';
import { useLab } from '../lab/context.tsx';
import { momentInWords } from '../lab/time/moment-words.ts';
import { copyText } from '../controls/clipboard.ts';
import { LabGate } from './LabGate.tsx';
import { posterOf } from './poster.ts';
import { transcriptText } from './transcript-text.ts';
import { saveFile } from '../controls/save-file.ts';
import { EmbedCode } from './EmbedCode.tsx';
import { isEmbeddable } from './is-embeddable.ts';
import * as css from './sharing.module.css';
import * as topCss from '../layout/top.module.css';

/** The longest link that chat and mail programs do not cut. */
const longestLink = 8192;

/** What is shared in place of the lab on the screen: a drill's replay, or a lab without its private parts. */
export interface PublicCopy {
  readonly script: Script;
  /** The moment at which it opens, in microseconds since the Unix epoch. */
  readonly until: number;
  /** Tells the user how it differs from the lab on their screen. */
  readonly about: string;
  /** A replay can't be handed in, embedded or continued as a lesson. */
  readonly isReplay?: boolean;
  readonly test?: SharedTest;
  /** Whether its maker has left out every free-form value, so that there's nothing to ask about. */
  readonly hasNoValues?: boolean;
  /** In place of the dialog's usual title. */
  readonly title?: string;
}

interface Props {
  t: Messages;
  name: string | undefined;
  publicCopy: PublicCopy | undefined;
  onClose: () => void;
}

/** Makes a link or a file of the lab, in its present state or at an earlier moment. */
export default function ShareDialog({ t, name, publicCopy, onClose }: Props): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  const page = useLab();
  const { lab, timeline, locale } = page;
  const { header } = lab;
  // A review task is shared as a plain lab.
  const own = page.lesson?.lesson.kind === 'review' || publicCopy?.isReplay ? undefined : page.lesson?.lesson;
  const Section = publicCopy?.isReplay ? undefined : page.shareSection.value;
  const w = sharingWords[locale];
  const title = publicCopy?.title ?? w.title;
  const [moments] = useState(() => timeline.moments());
  const [upTo, setUpTo] = useState('');
  const chosen = useMemo((): ScriptMoment => {
    if (publicCopy) return publicCopy;
    const all = lab.lines;
    const count = upTo === '' ? all.length : moments[Number(upTo)]!.lineCount;
    return {
      script: { header, lines: all.slice(0, count) },
      until: upTo === '' ? timeline.end : (all[count]?.at ?? header.start),
    };
  }, [publicCopy, upTo, moments, lab, timeline, header]);
  const test = publicCopy?.test;
  useEffect(() => dialog.current?.showModal(), []);
  const linkTo = (moment: ScriptMoment): JSX.Element => (
    <LabLink
      {...{ t, moment, name, test }}
      lesson={own?.id}
      isAsShown={moment === chosen && upTo === '' && !publicCopy}
    />
  );
  return (
    <dialog ref={dialog} class={`${topCss.finder} ${css.share}`} aria-label={title} onClose={onClose}>
      <form method="dialog" class="row">
        <h2 class="grow">{title}</h2>
        <button class="btn">{w.close}</button>
      </form>
      <p>{publicCopy?.about ?? w.what}</p>
      {!publicCopy && (
        <label>
          <span>{w.upTo}</span>
          <select value={upTo} onChange={(event) => setUpTo(event.currentTarget.value)}>
            <option value="">{w.now}</option>
            {moments
              .map((moment, i) => (
                <option key={i} value={i}>
                  {fill(moment.kind === 'step' ? t.toStep : t.before, { what: momentInWords(page, moment) })}
                </option>
              ))
              .reverse()}
          </select>
        </label>
      )}
      {publicCopy?.hasNoValues ? (
        linkTo(chosen)
      ) : (
        <LabGate moment={chosen} beside={test} canCut={!publicCopy}>
          {linkTo}
        </LabGate>
      )}
      {Section && <Section locale={locale} t={t} />}
      {own && isEmbeddable(own) && <EmbedCode locale={locale} lesson={own} t={t} />}
    </dialog>
  );
}

interface LinkProps extends Pick<Props, 't' | 'name'> {
  moment: ScriptMoment;
  lesson: string | undefined;
  test: SharedTest | undefined;
  /** The page only has a view and a transcript of what it shows. */
  isAsShown: boolean;
}

function LabLink({ t, moment, name, lesson, test, isAsShown }: LinkProps): JSX.Element {
  const page = useLab();
  const { lab } = page;
  const w = sharingWords[page.locale];
  const { entries } = page.transcript;
  const [made, setMade] = useState<{ of: ScriptMoment; link: string }>();
  const [copied, setCopied] = useState(false);
  useEffect(() => {
    const view = isAsShown && lab.phase.is === 'live' ? lab.run?.view : undefined;
    setCopied(false);
    let isLatest = true;
    void toText({
      script: moment.script,
      until: moment.until,
      ...(name ? { name } : {}),
      ...(lesson ? { lesson } : {}),
      ...(test ? { test } : {}),
      ...(view ? { poster: posterOf(page.asShown(view), t) } : {}),
    })
      .then(
        (text) => `${sharedLabPage()}#${text}`,
        () => '',
      )
      .then((link) => isLatest && setMade({ of: moment, link }));
    return () => (isLatest = false);
  }, [moment, isAsShown, lab, name, lesson, test, page, t]);
  // The link of another moment may have the values that were just left out.
  const link = made?.of === moment ? made.link : '';
  const isTooLarge = made?.of === moment && link === '';
  const size = (link.length / 1024).toFixed(1);
  const isLong = link.length > longestLink;
  const save = (
    <button
      type="button"
      class={`btn ${isLong ? 'primary' : ''}`}
      aria-disabled={link === ''}
      onClick={() => link && saveFile('swarmbox-lab.txt', link)}
    >
      {w.file}
    </button>
  );
  return (
    <>
      <label>
        <span>
          {w.link} <small class="mute num">{link && fill(w.size, { n: size })}</small>
        </span>
        <input
          class="mono"
          readOnly
          value={link || (isTooLarge ? '' : w.making)}
          onFocus={(event) => event.currentTarget.select()}
        />
      </label>
      {isTooLarge && <p role="alert">{w.tooLarge}</p>}
      {isLong && <p class="mute">{fill(w.tooLong, { n: size })}</p>}
      <div class="row">
        {isLong && save}
        <button
          type="button"
          class={`btn ${isLong ? '' : 'primary'}`}
          aria-disabled={link === ''}
          onClick={() => link && void copyText(link).then(setCopied)}
        >
          {copied ? w.copied : w.copy}
        </button>
        {!isLong && save}
        {isAsShown && entries.length > 0 && (
          <button
            type="button"
            class="btn"
            onClick={() => saveFile('swarmbox-transcript.md', transcriptText(document.title, entries))}
          >
            {w.transcript}
          </button>
        )}
        <span class="vh" role="status">
          {copied && w.copied}
        </span>
      </div>
    </>
  );
}

/** The page that opens shared labs, in the language of this one. The top bar links to its folder. */
const sharedLabPage = (): string =>
  new URL('lab/', document.querySelector<HTMLAnchorElement>(`a.${topCss.brand}`)!.href).href;
