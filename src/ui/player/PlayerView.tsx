import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import type { Micros } from '../../client/phase.ts';
import type { DiagramName, Focus } from '../../lab/index.ts';
import { second } from '../../lab/time.ts';
import { Icon } from '../controls/icons.tsx';
import { LabContext, StageContext } from '../lab/context.tsx';
import { Caption } from '../lab/diagrams/Caption.tsx';
import { requestOf, type Diagram, type Scene } from '../lab/diagrams/diagram.ts';
import { DiagramFrame } from '../lab/diagrams/DiagramFrame.tsx';
import { usePicture } from '../lab/diagrams/use-picture.ts';
import { hostRows, mostPanels } from '../lab/map/model/hosts.ts';
import { clusterProblem } from '../lab/why/problems.ts';
import { fill } from '../words/index.ts';
import { playerWords } from '../words/sections.ts';
import type { Player } from './player.ts';

interface Props {
  player: Player;
  diagram: DiagramName;
  /** The code of that diagram and, for History, of Replicas. */
  drawings: Partial<Record<DiagramName, Diagram | undefined>>;
  focus?: Focus | undefined;
  /** The moment from which times are told. */
  origin: Micros;
  /** Whether History shows all the time from `origin` on, on an axis that never changes. */
  hasFixedAxis?: boolean;
  /** Labels in place of the usual ones: of the button at the end, and of the slider. */
  labels?: { readonly again: string; readonly position: string } | undefined;
  /** More for the caption, such as a menu. */
  menu?: ComponentChildren;
  /** More for the row of controls. */
  children?: ComponentChildren;
}

/** A recording's diagram, above the controls that play it. */
export function PlayerView(props: Props): JSX.Element {
  const { player, origin, labels, children } = props;
  useEffect(() => () => player.pause(), [player]);
  return (
    <div class="player">
      <div class="player-picture">
        <PlayerPicture {...props} />
      </div>
      <div class="player-controls">
        <PlayButton {...{ player, labels }} />
        <Position {...{ player, origin, labels }} />
        {children}
      </div>
    </div>
  );
}

/** The moment that a player is at. A lab around it doesn't lend it any controls. */
export const PlayerPicture = (props: Props): JSX.Element => (
  <LabContext.Provider value={undefined}>
    <StageContext.Provider value={props.player}>
      <Picture {...props} />
    </StageContext.Provider>
  </LabContext.Provider>
);

function Picture({ player, diagram, drawings, focus, origin, hasFixedAxis, menu }: Props): JSX.Element {
  const { run, at, palette, locale, t } = player;
  const isMoment = diagram === 'history' && player.isShowingMoment;
  const name = isMoment ? 'replicas' : diagram;
  const subject = player.subject.value;
  // A task's bar turns red in hindsight, which would keep repainting the past while the recording plays.
  const { until } = run;
  const visits = useMemo(() => (diagram === 'history' ? [...run.historyAt(until).visits] : []), [run, until, diagram]);
  const scene = useMemo((): Omit<Scene, 'step'> => {
    const { view, details, command } = run.momentAt(at);
    return {
      ...{ view, subject, command, locale, t },
      hosts: hostRows(view, t),
      details: details[name],
      // Only History reads it, and writing it takes time.
      history: { ...run.historyAt(name === 'history' ? at : run.from), visits },
      span: hasFixedAxis ? { origin, until: run.until } : undefined,
      focus: focus ?? [],
      request: requestOf(view, subject, command),
      colourOf: palette.of,
    };
  }, [run, at, visits, name, subject, focus, origin, hasFixedAxis, palette, locale, t]);
  const { view, hosts } = scene;
  const draw = hosts.length <= mostPanels ? drawings[name] : undefined;
  const { picture, step } = usePicture(draw, scene, { playsEvents: true, run: player.chapter });
  const shown = { name, view, hosts, picture, step, isComplete: Boolean(picture), withheld: undefined, isPast: false };
  const problem = picture?.chart ? undefined : clusterProblem(view, hosts, origin);
  const back = isMoment && (
    <button type="button" class="btn s" onClick={() => player.backToHistory()}>
      {t.diagrams.backToHistory}
    </button>
  );
  return (
    <DiagramFrame element={useRef(null)} topic={[subject]} {...{ shown, view, hosts, palette }}>
      <Caption shown={shown} subject={problem ?? picture?.question} lead={back}>
        {menu}
      </Caption>
    </DiagramFrame>
  );
}

function PlayButton({ player, labels }: Pick<Props, 'player' | 'labels'>): JSX.Element {
  const { isPlaying, locale, t } = player;
  return (
    <button type="button" class="btn player-play" onClick={() => (isPlaying ? player.pause() : player.play())}>
      <Icon name={isPlaying ? 'pause' : 'play'} size={14} />
      <span>{isPlaying ? t.pause : player.isAtEnd && labels ? labels.again : playerWords[locale].play}</span>
    </button>
  );
}

/** The slider's steps. An arrow key has to move it far enough to show something. */
const notch = second / 2;

function Position({ player, origin, labels }: Pick<Props, 'player' | 'origin' | 'labels'>): JSX.Element {
  const { run, at, locale } = player;
  const w = playerWords[locale];
  const seconds = Math.round((10 * (at - origin)) / second) / 10;
  const time = (seconds < 0 ? '−' : '') + fill(w.seconds, { n: Math.abs(seconds).toFixed(1) });
  return (
    <label class="player-position">
      <input
        type="range"
        aria-label={labels?.position ?? w.position}
        aria-valuetext={time}
        min={Math.floor((run.from - origin) / notch)}
        max={Math.ceil((run.until - origin) / notch)}
        value={Math.ceil((at - origin) / notch)}
        onInput={({ currentTarget }) => player.seek(origin + currentTarget.valueAsNumber * notch)}
      />
      <span class="num mute">{time}</span>
    </label>
  );
}
