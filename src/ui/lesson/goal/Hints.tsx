import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { fill, type Locale, type Messages } from '../../words/index.ts';
import { commonWords } from '../../words/sections/common.ts';
import { firstHost, shownLine } from '../../../lessons/model/actions.ts';
import { hintLevels, hintsOf, type Hint } from '../../../lessons/model/hints.ts';
import { placeName } from '../../../lessons/model/places.ts';
import type { Lesson, Step } from '../../../lessons/model/schema.ts';
import { CommandBlock } from '../text/CommandBlock.tsx';
import { FileBlock } from '../text/FileBlock.tsx';
import { reveal } from '../steps/reading.ts';
import { HintText } from './HintText.tsx';
import { CommandWords } from '../../controls/CommandWords.tsx';
import { fileSavedBy } from '../../../shell/file-command.ts';
import { useLesson } from '../../lab/context.tsx';
import * as css from './goal.module.css';
import * as lessonTextCss from '../text/lesson-text.module.css';

/** The opened hints, up to a level: 1 where to look, 2 the solution with blanks, 3 the solution. */
export default function Hints(props: {
  lesson: Lesson;
  step: Step;
  level: number;
  /** Whether the learner has just opened the last one, which is then brought into view. */
  isNew: boolean;
  locale: Locale;
  t: Messages;
}): JSX.Element {
  const { lesson, step, level, isNew, locale, t } = props;
  const progress = useLesson()?.progress;
  const offersWhy =
    lesson.kind === 'challenge' && level < hintLevels && progress?.isWhyOpen(step.id) && !progress.isSolved(step.id);
  const offeredAtLoad = useRef(offersWhy);
  const opened = hintsOf(lesson, step, shownCommands(step)).filter(
    (hint) => hint.level <= level && (hint.level === 3 || !step.unaided),
  );
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    const newest = list.current!.lastElementChild;
    if (isNew && newest instanceof HTMLElement) reveal(newest);
  }, [level, isNew]);
  useLayoutEffect(() => {
    if (offersWhy && !offeredAtLoad.current) reveal(list.current!.lastElementChild as HTMLElement);
  }, [offersWhy]);
  return (
    <ol ref={list} class={css.hints}>
      {opened.map((hint) => (
        <li key={hint.level}>
          <span class={css.no} aria-hidden="true">
            {hint.level}
          </span>
          <HintBody hint={hint} host={firstHost(lesson)} locale={locale} />
        </li>
      ))}
      {offersWhy && (
        <li>
          <span class={css.no} aria-hidden="true">
            ?
          </span>
          <p>{t.why.unlocked}</p>
        </li>
      )}
    </ol>
  );
}

function shownCommands({ id }: Step): string[] {
  const buttons = `[data-step="${CSS.escape(id)}"] [data-run]:not(:is(details, .${css.hints}, .${lessonTextCss.afterwards}) *)`;
  return [...document.querySelectorAll<HTMLElement>(buttons)].map(({ dataset }) => dataset['run']!);
}

function HintBody({ hint, ...rest }: { hint: Hint; host: string; locale: Locale }): JSX.Element {
  const { locale } = rest;
  const t = commonWords[locale];
  if ('text' in hint) return <HintText text={hint.text[locale]} {...rest} />;
  if (hint.level === 2)
    return (
      <pre>
        {hint.onMap.map((action) => (
          <div key={action.en}>{action[locale]}</div>
        ))}
        {hint.files.map(({ host, path }) => (
          <div key={path}>{fill(t.editFile, { path, host })}</div>
        ))}
        {hint.commands.map(({ host, line }) => {
          const path = fileSavedBy(line)?.path;
          return path !== undefined ? (
            <div key={line}>
              {placeName(host)[locale]}: {fill(t.saveNamed, { path })}
            </div>
          ) : (
            <div key={line}>
              {placeName(host)[locale]}$ <CommandWords line={shownLine(line)} />
            </div>
          );
        })}
      </pre>
    );
  return (
    <div class={css.opts}>
      <b>{t.solutionTitle}</b>
      {hint.onMap.map((action) => (
        <p key={action.en}>{action[locale]}</p>
      ))}
      {hint.files.map((file) => (
        <FileBlock key={file.path} {...file} t={t} />
      ))}
      {hint.commands.map((command) => (
        <CommandBlock key={command.line} {...command} locale={locale} />
      ))}
    </div>
  );
}
