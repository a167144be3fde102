import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { ScriptMoment } from '../../lab/index.ts';
import type { SharedTest } from '../../sharing/index.ts';
import { Icon } from '../controls/icons.tsx';
import { lazy } from '../controls/lazy.tsx';
import { island, useLab, useLesson } from '../lab/context.tsx';
import { loadShareDialog } from '../lab/environment.ts';
import { pageAddress } from '../layout/site-root.ts';
import { Checks } from '../lesson/goal/Checks.tsx';
import type { PublicCopy } from '../sharing/ShareDialog.tsx';
import type { Locale } from '../words/index.ts';
import { commonWords } from '../words/sections/common.ts';
import { projectWords } from '../words/sections/project.ts';
import { DrillPanel } from './DrillPanel.tsx';
import * as boxCss from '../controls/box.module.css';
import * as css from './project.module.css';

const ShareDialog = loadShareDialog && lazy(loadShareDialog);

/** A step's `DrillPanel`. Until the page has its lab, it only lists the checks. */
export function DrillBox(props: {
  locale: Locale;
  step: string;
  words: string[];
  titles: Record<string, string>;
}): JSX.Element {
  const { locale, words, titles } = props;
  const step = useLesson()?.lesson.steps.find(({ id }) => id === props.step);
  const linkTo = (id: string) =>
    titles[id] === undefined ? undefined : { title: titles[id], href: pageAddress(`${id}/`) };
  if (step) return <DrillPanel {...{ step, words, linkTo, Share }} />;
  return (
    <section class={`${boxCss.box} ${css.drills}`}>
      <header>{projectWords[locale].title}</header>
      <div class={boxCss.inside}>
        <Checks
          rows={words.map((each) => ({ words: each, isMet: false, isQuestion: false }))}
          t={commonWords[locale]}
        />
      </div>
    </section>
  );
}

export default island(DrillBox);

function Share({ test, replay }: { test: SharedTest; replay?: ScriptMoment }): JSX.Element | null {
  const { lab, locale, t } = useLab();
  const w = projectWords[locale];
  const title = replay ? w.share : w.card.share;
  const [isOpen, setOpen] = useState(false);
  const [publicCopy] = useState((): PublicCopy => {
    const { header } = lab;
    const card = { script: { header, lines: [] }, until: header.start, about: w.card.shared };
    return { ...(replay ? { ...replay, about: w.shared } : card), test, title, isReplay: true };
  });
  if (!ShareDialog) return null;
  return (
    <>
      <button type="button" class="btn" onClick={() => setOpen(true)}>
        <Icon name="link" size={14} />
        {title}
      </button>
      {isOpen && <ShareDialog {...{ t, publicCopy }} name={test.title} onClose={() => setOpen(false)} />}
    </>
  );
}
