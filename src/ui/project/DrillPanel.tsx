import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Step } from '../../lessons/model/schema.ts';
import { Icon } from '../controls/icons.tsx';
import { richText } from '../controls/RichText.tsx';
import { useLab } from '../lab/context.tsx';
import { tallyOf } from '../lab/map/visitors/DrillStrip.tsx';
import { prefersStill } from '../lab/motion.ts';
import { reveal } from '../lesson/steps/reading.ts';
import { fill } from '../words/index.ts';
import { projectWords } from '../words/sections.ts';
import { DrillButton } from './DrillButton.tsx';
import { showReplay, type Recordings, type ReplayParts } from './DrillReplay.tsx';
import { drillToPlay, requirementsOf, type Requirement } from './requirements.ts';

/** The page of a lesson that a check points to, if the course has it. */
type LinkTo = (lesson: string) => { readonly title: string; readonly href: string } | undefined;

interface Props extends ReplayParts {
  step: Step;
  /** Its checks in words. */
  words: readonly string[];
  linkTo?: LinkTo;
}

/** What a step requires, the button that tests it, and the results. */
export function DrillPanel({ step, words, linkTo = () => undefined, ...parts }: Props): JSX.Element {
  const page = useLab();
  const { lab, lesson: runner, editor, announcer, layout, locale } = page;
  const w = projectWords[locale];
  const verdicts =
    runner!.resultsOf(step.id)?.verdicts ??
    step.checks.map(() => ({ met: runner!.progress.isSolved(step.id), result: undefined }));
  const rows = requirementsOf(step, words, verdicts, locale);
  const [recordings] = useState((): Recordings => new WeakMap());
  const watch = (requirement: Requirement | undefined) =>
    requirement && showReplay({ ...parts, own: page, requirement, step, recordings });
  const reported = verdicts.find(({ result }) => result?.drill)?.result?.drill?.start.lines;
  const isSavedSince = lab.lines.slice(reported ?? Infinity).some(({ input }) => input.type === 'file.write');
  const warning = editor.unsaved.value.size > 0 ? w.unsaved : isSavedSince && w.savedSince;
  const wasTested = useRef(false);
  const panel = useRef<HTMLElement>(null);
  useOnTested(
    step.id,
    () => {
      const n = rows.filter(({ state }) => state === 'met').length;
      announcer.say(fill(w.tested, { n, all: rows.length }));
      layout.showView('text');
      requestAnimationFrame(() => {
        reveal(panel.current!);
        if (!prefersStill()) watch(drillToPlay(rows, !wasTested.current));
        wasTested.current = true;
      });
    },
    reported,
  );
  return (
    <section ref={panel} class="box drills" aria-label={w.title}>
      <header>{w.title}</header>
      <div class="in">
        <ul class="checks">
          {rows.map((row, i) => (
            <Row key={i} {...{ row, linkTo }}>
              <button
                type="button"
                class="link"
                aria-label={`${w.watch}: ${row.words.replaceAll('`', '')}`}
                onClick={() => watch(row)}
              >
                {w.watch}
              </button>
            </Row>
          ))}
        </ul>
        <p class="drill-start">
          <DrillButton step={step.id} />
          <small>{warning ? <b>{warning}</b> : w.about}</small>
        </p>
      </div>
    </section>
  );
}

/**
 * Calls back when the results of a test arrive that the learner has just asked for, as opposed to one in a replay.
 * @param reported the length of the script when the test with the present results was asked for
 */
function useOnTested(step: string, onTested: () => void, reported: number | undefined): void {
  const { lab, lesson: runner } = useLab();
  const awaited = useRef<number>();
  useEffect(
    () =>
      lab.eachRun((run) =>
        run.on('line', ({ input }) => {
          if (input.type === 'drill.request' && lab.phase.is === 'live') awaited.current = run.lines.length;
        }),
      ),
    [lab],
  );
  useEffect(() => {
    if (reported === undefined || reported !== awaited.current) return;
    awaited.current = undefined;
    if (runner!.shownStep === step) onTested();
  });
}

const icons = { met: 'check', open: 'circle', failed: 'cross' } as const;

/** Its children follow a drill's numbers. */
function Row(props: { row: Requirement; linkTo: LinkTo; children: ComponentChildren }): JSX.Element {
  const { row, linkTo, children } = props;
  const { words, state, reason, output, taughtIn, run } = row;
  const { locale, t } = useLab();
  const w = projectWords[locale];
  const links = taughtIn.flatMap((id) => linkTo(id) ?? []);
  return (
    <li class={state === 'met' ? 'ok' : 'no'} data-state={state}>
      <Icon name={icons[state]} size={14} />
      <span>
        <span class="vh">{{ met: t.checkMet, open: t.toDo, failed: w.failed }[state]} </span>
        {richText(words)}
        {reason && <small class="reason">{richText(reason)}</small>}
        {output && <samp>{output}</samp>}
        {run && (
          <small>
            {tallyOf(run.report, t).map(({ text }) => `${text} · `)}
            {children}
          </small>
        )}
        {links.length > 0 && (
          <small class="taught-in">
            {w.taughtIn}{' '}
            {links.map(({ href, title }) => (
              <a key={href} href={href}>
                {title}
              </a>
            ))}
          </small>
        )}
      </span>
    </li>
  );
}
