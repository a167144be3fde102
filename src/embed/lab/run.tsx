import { options as preact, render } from 'preact';
import { stepsIn } from '../../client/script.ts';
import { faultNumberIn } from '../../lessons/model/faults.ts';
import { stepFor } from '../../lessons/model/revisions.ts';
import type { Exercise } from '../../lessons/formats/exercise/index.ts';
import { headerFor } from '../../lessons/model/starts.ts';
import type { SharedLab } from '../../sharing/index.ts';
import { connectPage } from '../../ui/lab/connect-page.ts';
import { LabContext } from '../../ui/lab/context.tsx';
import { enterTerminal, shownFrame } from '../../ui/lab/terminal/enter.ts';
import { startStepPanes } from '../../ui/lesson/steps/step-panes.ts';
import { showMeanings } from '../../ui/lesson/text/meanings.ts';
import { MarkupContext } from '../../ui/controls/RichText.tsx';
import type { LabPage } from '../../ui/lab/lab-page.ts';
import type { Locale } from '../../ui/words/index.ts';
import { asSaved } from '../../ui/embedded/fragment.ts';
import { EmbeddedLab, type Keeping } from './EmbeddedLab.tsx';
import { createFramedPage } from '../../ui/embedded/framed-page.ts';
import { textOfExercise } from '../../ui/embedded/lesson-text.ts';
import { leaveWheel } from './mouse-wheel.ts';
import type { LabOptions, RunningLab } from '../../ui/embedded/options.ts';
import { tellPage, whenPrompted } from './page-events.ts';
import { answerPage } from '../../ui/embedded/page-requests.ts';
import { parseInline } from '../../lessons/formats/exercise/markup.ts';
import { startExpanding } from '../../ui/embedded/expand.ts';
import { followDialogs } from '../../ui/embedded/follow-dialogs.ts';
import { markStepSections } from '../../ui/lesson/steps/step-sections.ts';
import { Prose } from '../../ui/lesson/text/Prose.tsx';
import { linkInFrame, watchText } from '../frame/text-links.ts';
import { storedIn, tellState } from './remembered.ts';
import { arrange, type Reading } from './arrange.ts';
import { localeOf } from '../../i18n/text.ts';
import * as appCss from '../../ui/layout/app.module.css';
import * as frameCss from '../../ui/embedded/frame.module.css';
import * as machinesCss from '../../ui/lab/map/machines.module.css';
import '../styles/frame-lesson.module.css';

interface Prepared extends Omit<LabOptions, 'exercise'> {
  exercise: Exercise;
  /** A lab from the frame's address, to continue. */
  recorded: SharedLab | undefined;
  /** The exercise as the embedding page contains it; undefined for a lesson. */
  source: string | undefined;
}

/** Draws the lab and starts it. */
export function run(options: Prepared): RunningLab {
  const { source, view, controls, isDraft = false, tell, lessonPage, challenge, memory } = options;
  let { exercise } = options;
  let keeping: Keeping = memory ? 'kept' : 'not kept';
  let text = options.text ?? textOfExercise(exercise);
  const page = createPage(options);
  const runner = page.lesson!;
  const incident = options.incident?.attach(page);
  /** The step at which the lab starts, also after a reset. */
  const first =
    isDraft || memory
      ? (stepFor(exercise.lesson, memory?.firstStep) ?? exercise.lesson.steps[0]!).id
      : runner.shownStep;
  const root = Object.assign(document.createElement('div'), {
    id: 'app',
    className: `${frameCss.frame} ${appCss.app}`,
  });
  /** A lesson in another language, such as Japanese, has the English interface. Its fonts depend on this. */
  const { lang } = document.documentElement;
  const draw = (locale: Locale): void => {
    page.locale = locale;
    document.documentElement.lang = localeOf(lang) === locale ? lang : locale;
    const scope = { locale, link: (href: string) => linkInFrame(href, lessonPage) };
    // An exercise's goals and questions may have links and emphasis besides code.
    const drawMarkup = (line: string) => <Prose nodes={parseInline(line)} scope={scope} />;
    render(
      <LabContext.Provider value={page}>
        <MarkupContext.Provider value={drawMarkup}>
          {incident ? (
            <incident.Screen {...{ locale, controls, lessonPage }} />
          ) : (
            <EmbeddedLab
              {...{ exercise, source, first, controls, text, locale, lessonPage, challenge, isDraft, keeping }}
            />
          )}
        </MarkupContext.Provider>
      </LabContext.Provider>,
      root,
    );
  };
  leaveLandmarks();
  document.body.replaceChildren(root);
  draw(options.locale);

  markStepSections(runner);
  arrange(page, incident ? 'split' : view, readingIn(options));
  watchText((name) => {
    const step = stepFor(runner.lesson, name);
    if (step) runner.goTo(step.id);
  });
  showMeanings();
  startExpanding(tell);
  followDialogs();
  // A draft's author scrolls the preview while the focus stays in the editor.
  if (isDraft) document.documentElement.classList.add('held');
  else leaveWheel();
  connectPage(page);
  startStepPanes(page, runner);
  const { requests, prompted } = answerPage(page, runner, incident?.start);
  whenPrompted(page, exercise, () => {
    prompted();
    tell({ type: 'ready' });
  });
  tellPage(page, runner, tell, incident?.isSolutionShown);
  if (memory) tellState(page, source, tell);
  void page.open();
  return {
    ...requests,
    focus: (isTyping) => {
      if (isTyping && view !== 'map') return enterTerminal();
      const target =
        view === 'map' ? root.querySelector<HTMLElement>(`.${machinesCss.map} [data-target]`) : shownFrame();
      target?.focus({ preventScroll: true });
    },
    reset: () => runner.restartStep(first),
    goTo: (name) => {
      const step = stepFor(runner.lesson, name)?.id ?? name;
      const to = runner.indexOf(step);
      if (to < 0)
        throw new Error(`no step "${step.slice(0, 60)}": ${runner.lesson.steps.map(({ id }) => id).join(', ')}`);
      // The next step continues a solved one. Any other step starts over.
      if (to === runner.indexOf(runner.labStep) + 1 && step !== runner.shownStep) runner.goTo(step);
      else runner.restartStep(step);
    },
    setLocale: draw,
    warnUnsaved: () => {
      keeping = 'failed';
      draw(page.locale);
    },
    revise: (lesson, revised, locale) => {
      runner.revise(lesson);
      exercise = { ...exercise, lesson: runner.lesson };
      text = revised;
      draw(locale);
    },
  };
}

function createPage({
  exercise: { lesson },
  challenge,
  incident,
  recorded,
  memory,
  source,
  step,
  locale,
  diagram,
  focus,
  controls,
  fault = null,
  worker,
  startWorker,
}: Prepared): LabPage {
  const header = headerFor(lesson);
  const wanted = stepsIn(recorded?.script.lines ?? []).at(-1) ?? step;
  const first = stepFor(lesson, wanted) ?? lesson.steps[0]!;
  const opening = { name: lesson.id, header, exercise: source, recorded: recorded && asSaved(recorded, header) };
  const page = createFramedPage({
    ...{ locale, diagram, focus, header, worker, startWorker },
    name: lesson.id,
    capabilities: { canUndo: controls, ...incident?.capabilities },
    lesson: {
      content: lesson,
      first: { id: first.id, from: 'progress' },
      ...(challenge && { challenge: challenge.content }),
    },
    isKept: memory !== undefined,
    ...storedIn(memory?.state ?? '', opening),
  });
  page.lesson!.faultNumber = faultNumberIn(fault);
  return page;
}

/** The embedding page may contain several frames, so the parts that are landmarks on the site become groups. */
function leaveLandmarks(): void {
  const before = preact.vnode?.bind(preact);
  preact.vnode = (vnode) => {
    if (vnode.type === 'main') vnode.type = 'article';
    if (vnode.type === 'nav') vnode.type = 'section';
    if (vnode.type === 'section') Object.assign(vnode.props, { role: 'group' });
    // Outside a section, the header of a goal or question would count as the page's banner.
    if (vnode.type === 'header') Object.assign(vnode.props, { role: 'none' });
    before?.(vnode);
  };
}

function readingIn({ exercise: { lesson, texts }, text, challenge, incident }: Prepared): Reading {
  if (text || challenge || incident || texts.size > 0) return 'text';
  return lesson.steps.length > 1 || lesson.steps[0]!.checks.length > 0 ? 'goals' : 'none';
}
