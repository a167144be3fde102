import { render, type ComponentType, type JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Micros } from '../../client/phase.ts';
import type { LabRun } from '../../client/run.ts';
import { LabStore } from '../../client/storage/lab-store.ts';
import { MemoryBackend } from '../../client/storage/memory.ts';
import type { SavedLab } from '../../client/storage/saved-lab.ts';
import type { Step } from '../../lessons/model/schema.ts';
import { second } from '../../lab/time.ts';
import { Dialog } from '../controls/Dialog.tsx';
import { Icon } from '../controls/icons.tsx';
import { richText } from '../controls/RichText.tsx';
import { LabContext, useLab } from '../lab/context.tsx';
import { LabPage } from '../lab/lab-page.ts';
import { tallyOf } from '../lab/map/visitors/DrillStrip.tsx';
import { DiagramView } from '../lab/diagrams/DiagramView.tsx';
import { replayProgress } from '../lab/replay-progress.ts';
import { shortElapsed } from '../lab/time/elapsed.ts';
import { projectWords } from '../words/sections.ts';
import type { Requirement } from './requirements.ts';

export interface ReplayParts {
  /** It's rendered with the replay's lab. */
  Share?: ComponentType<{ replay: SavedLab; name: string }>;
}

interface Props extends ReplayParts {
  requirement: Requirement;
  /** Its diagram and focus apply unless the drill has its own. */
  step: Step;
  /** The page of the learner's own lab. */
  own: LabPage;
}

/** A replay is sped up to take about this long. */
const playTime = 20 * second;
/** In milliseconds, how long the slider has to rest before the replay goes there. */
const restTime = 200;

/** A drill is deterministic, so a lab that is opened in the middle of it goes on just as it did. */
function replayOf(
  { lab }: LabPage,
  { drill, report }: NonNullable<Requirement['run']>,
  { diagram, focus }: Step,
): SavedLab {
  const { now: at, lines: seq } = report.start;
  const input = { type: 'drill', drill: { ...(diagram && { diagram }), ...(focus && { focus }), ...drill } } as const;
  const lines = [...lab.lines.slice(0, seq), { at, seq, input }];
  return { header: lab.header, lines, now: report.playFrom! };
}

/** Plays a drill in a lab of its own, in front of the learner's. */
export function showReplay(props: Props): void {
  // Inside the lesson's text, the diagram would get the styles of prose.
  const container = document.body.appendChild(document.createElement('div'));
  const close = (): void => {
    render(null, container);
    container.remove();
  };
  render(<DrillReplay {...props} onClose={close} />, container);
}

function DrillReplay({ own, requirement, step, onClose, Share }: Props & { onClose: () => void }): JSX.Element {
  const { locale, t } = own;
  const w = projectWords[locale];
  const { words, state, reason, run } = requirement;
  const [start] = useState(() => replayOf(own, run!, step));
  const [page] = useState(
    () =>
      new LabPage({
        locale,
        start,
        name: 'drill',
        header: start.header,
        connect: own.lab.connect,
        store: new LabStore(new MemoryBackend()),
        isReadOnly: true,
        capabilities: { canInjectFaults: false },
      }),
  );
  const { lab } = page;
  const [from, end] = [run!.report.openedAt!, run!.report.end!.at];
  const length = end - start.now;
  useEffect(() => {
    // Two diagrams would share the IDs of their menus.
    own.layout.mapCover.value = <div />;
    lab.time.setSpeed(Math.max(1, Math.round(length / playTime)));
    void page.open();
    return () => {
      lab.close();
      own.layout.mapCover.value = undefined;
    };
  }, [own, page, lab, length]);
  const { view } = page.drawn;
  const isOver = view?.drill?.end !== undefined;
  useEffect(() => lab.time.setPaused(isOver), [lab, isOver]);
  const verdict = { met: w.passed, failed: w.failed, open: '' }[state];
  const tally = tallyOf(run!.report, t).map(({ text }) => text);
  const name = `${own.lesson!.lesson.title[locale]}: ${tally.join(', ')}. ${verdict}`.trim();
  const { isPaused } = lab.time;
  return (
    <Dialog locale={locale} title={words.replaceAll('`', '')} onClose={onClose}>
      <LabContext.Provider value={page}>
        <div class="drill-replay">
          <p class="drill-verdict" data-state={state}>
            <b>{verdict}</b> {richText(reason ?? w.replay)}
          </p>
          <div class="drill-picture" aria-busy={lab.isReplaying}>
            {lab.phase.is === 'failed' ? <p role="alert">{t.failed}</p> : <Diagram />}
          </div>
          <div class="row">
            <button
              type="button"
              class="btn"
              onClick={() => (isOver ? lab.show(start) : lab.time.setPaused(!isPaused))}
            >
              <Icon name={isOver ? 'reset' : isPaused ? 'play' : 'pause'} size={14} />
              {isOver ? w.again : isPaused ? t.resume : t.pause}
            </button>
            <Position label={w.progress} {...{ start, from, end }} />
            {Share && <Share replay={start} name={name} />}
          </div>
        </div>
      </LabContext.Provider>
    </Dialog>
  );
}

interface PositionProps {
  label: string;
  start: SavedLab;
  /** The slider's ends. The replay may start later than `from`. */
  from: Micros;
  end: Micros;
}

/** A slider through the replay, in whole seconds. The lab follows once the slider has come to rest. */
function Position({ label, start, from, end }: PositionProps): JSX.Element {
  const { lab, t } = useLab();
  const { isReady, run, phase } = lab;
  const now = phase.is === 'replaying' ? phase.until : (lab.clock.value?.now ?? start.now);
  /** Where the learner has put the slider, and the run that was playing then. It stays there until the lab follows. */
  const [moved, setMoved] = useState<{ to: Micros; isAhead: boolean; run: LabRun | undefined }>();
  /** The last move that the lab was told of. Its worker may be there before the page hears of it. */
  const sent = useRef<typeof moved>();
  const isOnItsWay = moved !== undefined && moved.run === run && (!moved.isAhead || now < moved.to);
  useEffect(() => (isOnItsWay ? undefined : setMoved(undefined)), [isOnItsWay, moved]);
  // A drag that ends where it began has no change event, so this doesn't wait for one.
  useEffect(() => {
    if (!moved) return undefined;
    const timer = setTimeout(() => {
      sent.current = moved;
      // A lab can't run backward or be copied, so going back takes a replay from its start.
      if (moved.isAhead) lab.follow([], moved.to);
      else lab.show({ ...start, now: moved.to });
    }, restTime);
    return () => clearTimeout(timer);
  }, [lab, start, moved]);
  const moveTo = (to: Micros): void => {
    const reached = Math.max(now, sent.current && sent.current.run === run ? sent.current.to : now);
    setMoved({ to, isAhead: to >= reached && phase.is !== 'failed', run });
  };
  const secondsTo = (moment: Micros): number => Math.ceil((moment - from) / second);
  const value = secondsTo(Math.min(isOnItsWay ? moved.to : now, end));
  const time = shortElapsed(value * second).replace(/\.0$/, '');
  return (
    <label class="drill-position grow">
      <input
        type="range"
        aria-label={label}
        aria-valuetext={time}
        max={secondsTo(end)}
        value={value}
        onInput={({ currentTarget }) => moveTo(from + currentTarget.valueAsNumber * second)}
      />
      <span class="num mute">{isReady ? time : `${t.loading} ${replayProgress(lab) ?? ''}`}</span>
    </label>
  );
}

function Diagram(): JSX.Element {
  const { drawn, t } = useLab();
  return <DiagramView view={drawn.view} t={t} />;
}
