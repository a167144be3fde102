import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { AgendaItem } from '../../../plans/model/agenda.ts';
import { ownClasses } from '../state/own-classes.ts';
import { useServerInfo } from '../state/server-info.ts';
import { filesFrom, linkFragment } from '../state/write-link.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { classWords, type ClassWords } from '../../words/index.ts';
import { copyText } from '../../../../ui/controls/clipboard.ts';
import type { PlanChoice } from '../../../plans/model/agenda.ts';
import { LessonOptions, type LessonChoice } from './LessonOptions.tsx';
import { PlanPicker } from './PlanPicker.tsx';
import { StartClass } from './StartClass.tsx';
import { filePassage, ownValues } from '../../../../sharing/private/index.ts';
import { ValuesGate } from '../../../../ui/sharing/ValuesGate.tsx';
import { QrCode } from '../../../../ui/controls/QrCode.tsx';
import { inBrowser } from '../../../../ui/controls/in-browser.tsx';
import * as boxCss from '../../../../ui/controls/box.module.css';
import * as formsCss from '../../../../ui/controls/forms.module.css';

interface Props {
  readonly locale: Locale;
  readonly lessons: readonly LessonChoice[];
  readonly plans: readonly PlanChoice[];
  /** The label of the Copy button, before and after copying. */
  readonly copy: readonly [copy: string, copied: string];
}

/** Starts a live class where the site has a class server, and makes class links anywhere. */
function Teach({ locale, lessons, plans, copy }: Props): JSX.Element {
  const w = classWords[locale];
  const [lesson, setLesson] = useState((lessons.find(({ isOptional }) => !isOptional) ?? lessons[0]!).folder);
  const [items, setItems] = useState<readonly AgendaItem[]>([]);
  const server = useServerInfo();
  const running = ownClasses();
  return (
    <div class={formsCss.fields}>
      <PlanPicker {...{ locale, lessons, plans, items }} onChange={setItems} />
      <label>
        <span>{items.length > 0 ? w.lessonOfLink : w.lesson}</span>
        <select value={lesson} onChange={(event) => setLesson(event.currentTarget.value)}>
          <LessonOptions w={w} lessons={lessons} />
          <option value="">{w.freeLab}</option>
        </select>
      </label>
      <section class={boxCss.box}>
        <header>
          <h2>{w.live}</h2>
        </header>
        <div class={`${boxCss.inside} ${formsCss.fields}`}>
          <p>{w.liveText}</p>
          {server && running.length > 0 && (
            <>
              <h3>{w.running}</h3>
              <ul>
                {running.map(({ code, started }) => (
                  <li key={code}>
                    <a class="mono" href={`../board/#${code}`}>
                      {code}
                    </a>{' '}
                    <small class="mute">
                      {new Date(started).toLocaleString(document.documentElement.lang, {
                        dateStyle: 'medium',
                        timeStyle: 'short',
                      })}
                    </small>
                  </li>
                ))}
              </ul>
            </>
          )}
          {server === null ? <p class="mute">{w.noServer}</p> : <StartClass {...{ locale, server, items, lesson }} />}
        </div>
      </section>
      <LinkMaker
        locale={locale}
        w={w}
        copy={copy}
        lesson={lesson}
        steps={lessons.find(({ folder }) => folder === lesson)?.steps ?? []}
      />
    </div>
  );
}

function LinkMaker(props: {
  locale: Locale;
  w: ClassWords;
  copy: Props['copy'];
  lesson: string;
  steps: LessonChoice['steps'];
}): JSX.Element {
  const { w, copy, lesson, steps } = props;
  const [limit, setLimit] = useState({ lesson, open: '' });
  const open = limit.lesson === lesson ? limit.open : '';
  const [hints, setHints] = useState('');
  const [files, setFiles] = useState('');
  const [copied, setCopied] = useState(false);
  const [seed] = useState(() => Math.random().toString(36).slice(2, 8));
  const [page, setPage] = useState('');
  useEffect(() => setPage(new URL(`../${lesson || 'lab'}/`, location.href).href.replace(/#.*/, '')), [lesson]);
  const written = hints.split('\n').filter((hint) => hint.trim() !== '');
  const made = filesFrom(files);
  const link =
    page +
    linkFragment({
      seed,
      ...(open === '' ? {} : { steps: Number(open) }),
      ...(written.length > 0 ? { hints: written } : {}),
      ...(made.length > 0 ? { files: made } : {}),
    });
  const values = ownValues(made.map(({ path, content }) => filePassage(path, content)));
  /** The most characters for which a phone still reads the QR code from the back of a room. */
  const fitsCode = link.length < 1000;
  return (
    <section class={boxCss.box}>
      <header>
        <h2>{w.link}</h2>
      </header>
      <div class={`${boxCss.inside} ${formsCss.fields}`}>
        <p>{w.linkText}</p>
        {steps.length > 0 && (
          <label>
            <span>{w.steps}</span>
            <select value={open} onChange={(event) => setLimit({ lesson, open: event.currentTarget.value })}>
              <option value="">{w.allSteps}</option>
              {steps.map(({ id, title }, i) => (
                <option key={id} value={i + 1}>
                  {fill(w.step, { n: i + 1 })}: {title}
                </option>
              ))}
            </select>
          </label>
        )}
        <label>
          <span>{w.hints}</span>
          <textarea rows={2} value={hints} onInput={(event) => setHints(event.currentTarget.value)} />
        </label>
        <label>
          <span>{w.files}</span>
          <textarea
            class="mono"
            rows={3}
            spellcheck={false}
            placeholder={'/root/stack.yml\nservices:\n  web:\n    image: nginx'}
            value={files}
            onInput={(event) => setFiles(event.currentTarget.value)}
          />
        </label>
        <ValuesGate locale={props.locale} found={values}>
          {() => (
            <>
              <label>
                <span>{w.link}</span>
                <input class="mono" readOnly value={link} onFocus={(event) => event.currentTarget.select()} />
              </label>
              <button type="button" class="btn" onClick={() => void copyText(link).then(setCopied)}>
                {copied ? copy[1] : copy[0]}
              </button>
              {page !== '' && fitsCode && <QrCode text={link} label={w.qr} />}
            </>
          )}
        </ValuesGate>
      </div>
    </section>
  );
}

export default inBrowser(Teach);
