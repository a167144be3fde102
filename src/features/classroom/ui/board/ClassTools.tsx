import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { classFaults } from '../../model/class-faults.ts';
import { switchTo } from '../state/people.ts';
import { fill } from '../../../../ui/words/index.ts';
import { Dialog } from '../../../../ui/controls/Dialog.tsx';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { MoreMenu } from '../../../../ui/controls/MoreMenu.tsx';
import { classLesson } from '../state/board-lessons.ts';
import { classWords } from '../../words/index.ts';
import { Guesses } from './Guesses.tsx';
import type { TabProps } from './tab-props.ts';
import { ShowButton } from './learners/ShowButton.tsx';
import { itemOf, LessonOptions } from '../teach/LessonOptions.tsx';
import * as css from './board.module.css';
import * as formsCss from '../../../../ui/controls/forms.module.css';

/** The teacher's controls for the whole class. */
export function ClassTools({ locale, board, lessons, playgroundHosts }: TabProps): JSX.Element {
  const w = classWords[locale];
  const lesson = classLesson(board, lessons);
  const [showsGuesses, setShowsGuesses] = useState(false);
  const [text, setText] = useState('');
  const faults = classFaults(lesson?.hosts ?? playgroundHosts, w.faults);
  const paused = board.lastingAction('pause')?.paused ?? false;
  const stepCounts = (lesson ? [lesson] : lessons).map(({ steps }) => steps.length);
  // The limit stays when the class goes on to a shorter lesson.
  const paces = Array.from(
    { length: Math.max(...stepCounts, board.lastingAction('open')?.steps ?? 0) },
    (_, i) => i + 1,
  );
  const shown = board.lastingAction('look')?.learner;
  const own = board.rows.value.find((row) => row.teacher)?.id;
  const openOwn = async (): Promise<void> => {
    const { id, token, name, last } = await board.joinAsTeacher(w.teacher);
    const isRemembered = board.signIn.value?.isRemembered === true;
    switchTo({ profile: '', name, member: { code: board.teacher.code, id, token, name, heard: last, isRemembered } });
    window.open(`../${lesson?.folder ?? 'lab'}/`);
  };
  const send = async (): Promise<void> => {
    // If the message was not sent, it stays in the field.
    if (await board.act({ type: 'message', text: text.trim() })) setText('');
  };
  return (
    <div class={`row ${formsCss.toolsRow} ${css.classTools}`}>
      <label>
        <span>{w.pace}</span>{' '}
        <select
          value={board.lastingAction('open')?.steps ?? ''}
          onChange={({ currentTarget: { value } }) =>
            void board.act({ type: 'open', steps: value === '' ? null : Number(value) })
          }
        >
          <option value="">{w.allSteps}</option>
          {paces.map((n) => (
            <option key={n} value={n}>
              {fill(w.step, { n })}
            </option>
          ))}
        </select>
      </label>
      <label>
        <span>{w.goOnWith}</span>{' '}
        <select
          value={board.lastingAction('lesson')?.lesson ?? ''}
          onChange={({ currentTarget: { value } }) => {
            const next = lessons.find(({ folder }) => folder === value);
            if (next) void board.goToLesson(itemOf(next));
          }}
        >
          <option value="">–</option>
          <LessonOptions w={w} lessons={lessons} />
        </select>
      </label>
      <label>
        <span class="vh">{w.faultForAll}</span>
        <select
          value=""
          onChange={(event) => {
            const chosen = faults.find(({ id }) => id === event.currentTarget.value);
            event.currentTarget.value = '';
            if (chosen) void board.act({ type: 'fault', input: chosen.input });
          }}
        >
          <option value="">{w.faultForAll}</option>
          {faults.map(({ id, label }) => (
            <option key={id} value={id}>
              {label}
            </option>
          ))}
        </select>
      </label>
      <form
        class="row grow"
        onSubmit={(event) => {
          event.preventDefault();
          if (text.trim() !== '') void send();
        }}
      >
        <input
          class="grow"
          aria-label={w.toAll}
          placeholder={w.toAll}
          maxLength={2000}
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
        />
        <button class="btn s">{w.send}</button>
      </form>
      {shown && <ShowButton {...{ w, board }} learner={shown} word={w.showToAll} />}
      <button
        type="button"
        class="btn s"
        aria-pressed={paused}
        onClick={() => void board.act({ type: 'pause', paused: !paused })}
      >
        <Icon name={paused ? 'play' : 'pause'} size={14} />
        {paused ? w.resumeAll : w.pauseAll}
      </button>
      <MoreMenu id="class-menu" label={w.moreForClass}>
        <button type="button" class="btn s" onClick={() => setShowsGuesses(true)}>
          {w.guesses}
        </button>
        {own ? (
          <ShowButton {...{ w, board }} learner={own} word={w.showOwn} />
        ) : (
          <button type="button" class="btn s" onClick={() => void openOwn()}>
            {w.ownLab}
          </button>
        )}
      </MoreMenu>
      {showsGuesses && <GuessesDialog {...{ locale, board, lessons }} onClose={() => setShowsGuesses(false)} />}
    </div>
  );
}

/** The one control that is left once the class has ended. */
export function PastGuesses({ locale, board, lessons }: TabProps): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  return (
    <div class={`row ${formsCss.toolsRow} ${css.classTools}`}>
      <button type="button" class="btn s" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {classWords[locale].guesses}
      </button>
      {isOpen && <GuessesDialog {...{ locale, board, lessons }} onClose={() => setOpen(false)} />}
    </div>
  );
}

function GuessesDialog(props: Pick<TabProps, 'locale' | 'board' | 'lessons'> & { onClose: () => void }): JSX.Element {
  const { locale, board, lessons, onClose } = props;
  const lesson = classLesson(board, lessons) ?? lessons[0]!;
  return (
    <Dialog locale={locale} title={classWords[locale].guesses} onClose={onClose}>
      <Guesses {...{ locale, lesson, lessons }} learners={board.rows.value.filter((row) => !row.teacher)} />
    </Dialog>
  );
}
