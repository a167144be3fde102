import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { DrillRecording } from '../../client/player/drill-recording.ts';
import type { RecordedRun } from '../../client/player/recorded-run.ts';
import { usualDiagram } from '../../lab/details/usual-diagram.ts';
import type { DiagramName } from '../../lab/index.ts';
import { second } from '../../lab/time.ts';
import { StageContext } from '../lab/context.tsx';
import { DiagramMenu } from '../lab/diagrams/DiagramMenu.tsx';
import { useLoaded } from '../lab/diagrams/use-diagram.ts';
import { ReplayWhy } from '../lab/why/replay-why.ts';
import { WhyPanel } from '../lab/why/WhyPanel.tsx';
import { Player } from '../player/player.ts';
import { PlayerView } from '../player/PlayerView.tsx';
import type { Locale } from '../words/index.ts';
import { projectWords } from '../words/sections/project.ts';
import { eventsIn } from './drill-events.ts';
import type { ReplayEmulator } from './replay-emulator.ts';
import { ReplayHistory } from './ReplayHistory.tsx';
import { Storefront } from './Storefront.tsx';
import * as css from './replay.module.css';

interface Props {
  locale: Locale;
  recording: DrillRecording;
  /** As much of it as there is. */
  run: RecordedRun;
  emulator: ReplayEmulator;
  intro: ComponentChildren;
  /** Sends it to the end. */
  isSkipped: boolean;
  onEnd: () => void;
  /** More for the row of controls. */
  children: ComponentChildren;
}

/** A replay is sped up to take about this long. */
const playTime = 20 * second;

/** A drill's recording in the player, with History, the storefront and Why?. It starts playing by itself. */
export function ReplayPlayer(props: Props): JSX.Element {
  const { locale, recording, run, emulator, intro, isSkipped, onEnd, children } = props;
  const w = projectWords[locale];
  const { script, until } = recording.start;
  // A link may have been made before the counting began, or after the end.
  const startAt = until > run.from && !(run.isComplete && until >= run.until) ? until : run.from;
  const [why] = useState((): ReplayWhy => {
    const player = new Player(run, { locale, startAt, onWhy: (question) => void why.ask(question) });
    return new ReplayWhy(player, script, emulator.run);
  });
  const { player } = why;
  useEffect(() => () => why.progress.stop(), [why]);
  useLayoutEffect(() => {
    player.extend(run);
    const last = run.isComplete ? run.until : recording.end;
    if (last !== undefined) player.setSpeed(Math.max(1, Math.round((last - startAt) / playTime)));
  }, [player, recording, run, startAt]);
  useLayoutEffect(() => player.play(), [player]);
  // The end of a shared recording is only known once all of it is there.
  const end = isSkipped ? run.until : undefined;
  useLayoutEffect(() => void (end !== undefined && player.seek(end)), [player, end]);
  const events = useMemo(() => eventsIn(run), [run]);

  const { view } = run.momentAt(run.from);
  const { drill } = view;
  const [chosen, setChosen] = useState(drill?.diagram ?? usualDiagram(view));
  const diagram = why.shownEvent?.diagram ?? chosen;
  const choose = (name: DiagramName): void => {
    if (player.isShowingMoment) player.backToHistory();
    why.leaveEvent();
    setChosen(name);
  };
  const drawings = { replicas: useLoaded('replicas'), [diagram]: useLoaded(diagram) };
  // The author's focus goes with the author's diagram. Architecture is there to show the whole.
  const isFocused = diagram === 'history' || (diagram === (drill?.diagram ?? diagram) && diagram !== 'architecture');
  const focus = isFocused ? drill?.focus : undefined;
  return (
    <Frame why={why}>
      {intro}
      <EndWatcher {...{ player, onEnd }} />
      <PlayerView
        {...{ player, diagram, drawings, focus }}
        origin={run.from}
        marks={events.map(({ at }) => at)}
        panels={
          <>
            {diagram !== 'history' && <ReplayHistory {...{ player, events }} focus={drill?.focus} />}
            <Storefront player={player} />
          </>
        }
        labels={{ again: w.again, position: w.progress }}
        menu={<DiagramMenu chosen={diagram} onChoose={choose} />}
      >
        {children}
      </PlayerView>
    </Frame>
  );
}

/** A component of its own, since it's rendered for every frame. */
function EndWatcher({ player: { isAtEnd }, onEnd }: { player: Player; onEnd: () => void }): null {
  useEffect(() => void (isAtEnd && onEnd()), [isAtEnd, onEnd]);
  return null;
}

/** Lays out the replay, and beside it the answer to a question. */
function Frame({ why, children }: { why: ReplayWhy; children: ComponentChildren }): JSX.Element {
  const { player } = why;
  const [frame, panel] = [useRef<HTMLDivElement>(null), useRef<HTMLDivElement>(null)];
  const id = why.inquiry.value?.id;
  useLayoutEffect(() => {
    if (id === undefined) return undefined;
    const [replay, asker] = [frame.current!, document.activeElement as HTMLElement];
    panel.current!.focus({ preventScroll: true });
    return () => (asker.isConnected ? asker : replay.querySelector('input'))?.focus({ preventScroll: true });
  }, [id, frame, panel]);
  return (
    <div class={css.drillReplay} ref={frame} aria-busy={player.isWaiting}>
      {children}
      <StageContext.Provider value={player}>
        {id !== undefined && <WhyPanel t={player.t} panel={panel} replay={why} onClose={() => why.close()} />}
      </StageContext.Provider>
    </div>
  );
}
