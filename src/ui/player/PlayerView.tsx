import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useId, useRef } from 'preact/hooks';
import type { Micros } from '../../client/phase.ts';
import type { DiagramName, Focus } from '../../lab/index.ts';
import { second } from '../../lab/time.ts';
import { Icon } from '../controls/icons.tsx';
import { LabContext, StageContext } from '../lab/context.tsx';
import { Caption } from '../lab/diagrams/Caption.tsx';
import type { Diagram } from '../lab/diagrams/diagram.ts';
import { DiagramFrame } from '../lab/diagrams/DiagramFrame.tsx';
import { usePicture } from '../lab/diagrams/use-picture.ts';
import { mostPanels } from '../lab/map/model/hosts.ts';
import { clusterProblem } from '../lab/why/problems.ts';
import { fill } from '../words/index.ts';
import { playerWords } from '../words/sections/player.ts';
import type { Player } from './player.ts';
import { useScene } from './use-scene.ts';
import * as css from './player.module.css';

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
  /** Moments to mark on the slider. */
  marks?: readonly Micros[];
  /** More to see, between the picture and the controls. */
  panels?: ComponentChildren;
  /** More for the row of controls. */
  children?: ComponentChildren;
}

/** A recording's diagram, above the controls that play it. */
export function PlayerView(props: Props): JSX.Element {
  const { player, origin, labels, marks, panels, children } = props;
  useEffect(() => () => player.pause(), [player]);
  return (
    <div class={css.player}>
      <div class={css.playerPicture}>
        <PlayerPicture {...props} />
      </div>
      {panels}
      <div class={css.playerControls}>
        <PlayButton {...{ player, labels }} />
        <Position {...{ player, origin, labels, marks }} />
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
  const { palette, t } = player;
  const isMoment = diagram === 'history' && player.isShowingMoment;
  const name = isMoment ? 'replicas' : diagram;
  const scene = useScene(player, name, { focus, origin, hasFixedAxis });
  const { view, hosts, subject } = scene;
  const draw = hosts.length <= mostPanels ? drawings[name] : undefined;
  const { picture, step } = usePicture(draw, scene, { playsEvents: true, run: player.layoutKey });
  const shown = { name, view, hosts, picture, step, isComplete: Boolean(picture), withheld: undefined, isPast: false };
  const problem =
    picture?.chart || (picture?.isGraph && picture.question) ? undefined : clusterProblem(view, hosts, origin);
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
    <button type="button" class={`btn ${css.playerPlay}`} onClick={() => (isPlaying ? player.pause() : player.play())}>
      <Icon name={isPlaying ? 'pause' : 'play'} size={14} />
      <span>{isPlaying ? t.pause : player.isAtEnd && labels ? labels.again : playerWords[locale].play}</span>
    </button>
  );
}

/** The slider's steps. An arrow key has to move it far enough to show something. */
const notch = second / 2;

function Position(props: Pick<Props, 'player' | 'origin' | 'labels'> & { marks: Props['marks'] }): JSX.Element {
  const { player, origin, labels, marks = [] } = props;
  const id = useId();
  const { run, at, locale } = player;
  const w = playerWords[locale];
  const seconds = Math.round((10 * (at - origin)) / second) / 10;
  const time = (seconds < 0 ? '−' : '') + fill(w.seconds, { n: Math.abs(seconds).toFixed(1) });
  return (
    <label class={css.playerPosition}>
      <input
        type="range"
        list={id}
        aria-label={labels?.position ?? w.position}
        aria-valuetext={time}
        min={Math.floor((run.from - origin) / notch)}
        max={Math.ceil((run.until - origin) / notch)}
        value={Math.ceil((at - origin) / notch)}
        onInput={({ currentTarget }) => player.seek(origin + currentTarget.valueAsNumber * notch)}
      />
      <datalist id={id}>
        {marks.map((mark) => (
          <option key={mark} value={Math.ceil((mark - origin) / notch)} />
        ))}
      </datalist>
      <span class="num mute">{time}</span>
    </label>
  );
}
