import { useEffect, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import { moments, type Moment } from '../../../client/moments.ts';
import { hostsAfter } from '../../../lab/script/added-hosts.ts';
import type { LinkedStack, SharedLab } from '../../../sharing/index.ts';
import { deployCommand } from '../model/new-lab.ts';
import type { LinkContent, PlaygroundLab } from '../model/playground-address.ts';
import { fill, lookUp, type Locale } from '../../../ui/words/index.ts';
import { ReportCard } from '../../../ui/project/ReportCard.tsx';
import { commonWords } from '../../../ui/words/sections/common.ts';
import { projectWords } from '../../../ui/words/sections/project.ts';
import { sharingWords } from '../../../ui/words/sections/sharing.ts';
import { playgroundWords } from '../words/index.ts';
import { labTitle } from './lab-title.ts';
import { replayIn, WatchReplay } from './WatchReplay.tsx';
import { TryProject } from './TryProject.tsx';
import { LabPoster } from './LabPoster.tsx';
import { useSkipLinksWithoutLab } from '../../../ui/lab/accessibility/skip-links.ts';
import * as formsCss from '../../../ui/controls/forms.module.css';
import * as css from './workbench.module.css';

/** The most commands and actions that the preview lists. */
const maxMoments = 12;

interface Props {
  locale: Locale;
  lab: PlaygroundLab;
  content: LinkContent;
  onOpen: () => void;
}

/** Shows what a link contains, so that the visitor can decide whether to run it. */
export function LinkPreview({ locale, lab, content, onOpen }: Props): JSX.Element {
  const w = playgroundWords[locale];
  const s = sharingWords[locale];
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  useSkipLinksWithoutLab();
  const isStack = 'stack' in content;
  const replay = replayIn(lab);
  const { test } = lab;
  if (test && !replay) {
    const { card, request } = projectWords[locale];
    return (
      <main class={css.linkPreview} id="text" tabIndex={-1}>
        <div>
          <h1 id="_top" ref={heading} tabIndex={-1}>
            {fill(card.title, { title: test.title })}
          </h1>
          {test.request && (
            <p>
              <span class="mute">{request}</span> <q>{test.request}</q>
            </p>
          )}
          <div class="row">
            <TryProject {...{ test, locale }} />
          </div>
          <ReportCard {...{ test, locale }} />
          <p class="mute">{card.unproven}</p>
        </div>
      </main>
    );
  }
  return (
    <main class={css.linkPreview} id="text" tabIndex={-1}>
      <div>
        <a class={css.breadcrumb} href={location.pathname}>
          {w.title}
        </a>
        <h1 id="_top" ref={heading} tabIndex={-1}>
          {isStack ? fill(w.stackPreviewTitle, { name: content.stack.name }) : labTitle(lab, locale)}
        </h1>
        <p>{isStack ? w.stackPreviewIntro : s.ask}</p>
        <div class={`row ${formsCss.wrapping}`}>
          {test && <TryProject {...{ test, locale }} />}
          {replay && <WatchReplay class={test ? 'btn' : 'btn primary'} {...{ locale, lab, replay, onOpen }} />}
          <button type="button" class={replay ? 'btn' : 'btn primary'} onClick={onOpen}>
            {isStack ? w.deploy : s.open}
          </button>
        </div>
        {isStack ? <StackPreview stack={content.stack} /> : <LabPreview locale={locale} lab={content.shared} />}
      </div>
    </main>
  );
}

function StackPreview({ stack: { name, file } }: { stack: LinkedStack }): JSX.Element {
  return (
    <>
      <pre>$ {deployCommand(name)}</pre>
      <figure>
        <figcaption class="mono">{name}.yml</figcaption>
        <pre>{file}</pre>
      </figure>
    </>
  );
}

function LabPreview({ locale, lab }: { locale: Locale; lab: SharedLab }): JSX.Element {
  const { script, until, lesson, poster } = lab;
  const s = sharingWords[locale];
  const { header, lines } = script;
  const hosts = hostsAfter(header.topology.hosts, lines);
  const done = moments(lines).filter(({ kind }) => kind !== 'step');
  const minutes = Math.max(1, Math.round((until - header.start) / 60_000_000));
  const inWords = ({ kind, text, host }: Moment): string =>
    kind === 'command' ? `${host}$ ${text}` : `# ${fill(lookUp(commonWords[locale].actions, text) ?? text, { host })}`;
  const listed = done.slice(0, maxMoments).map(inWords);
  if (done.length > maxMoments) listed.push(fill(s.andMore, { n: done.length - maxMoments }));
  return (
    <>
      <ul class={css.facts}>
        <li>{fill(s.hosts, { n: hosts.length })}</li>
        <li>{fill(s.inputs, { n: done.length })}</li>
        <li>{fill(s.minutes, { n: minutes })}</li>
      </ul>
      <LabPoster
        poster={poster ?? hosts.map(({ name }) => ({ name, states: [], tasks: [], more: 0 }))}
        locale={locale}
      />
      {listed.length > 0 && <pre>{listed.join('\n')}</pre>}
      {lesson && (
        <p>
          {s.fromLesson} <a href={`../${lesson}/`}>{s.toLesson}</a>
        </p>
      )}
    </>
  );
}
