import { useLayoutEffect, useMemo } from 'preact/hooks';
import type { DiagramName, View } from '../../../lab/index.ts';
import { useStage } from '../context.tsx';
import type { HostRow } from '../map/model/hosts.ts';
import type { FastEvent, Picture } from '../map/model/picture.ts';
import { prefersStill, watchableSpeed } from '../motion.ts';
import type { Diagram, Scene } from './diagram.ts';

/** A diagram as a component shows it. */
export interface ShownDiagram {
  readonly name: DiagramName;
  readonly view: View;
  readonly hosts: readonly HostRow[];
  /** Undefined until its code has loaded, and for a cluster that is too large. */
  readonly picture: Picture | undefined;
  /** False while its code or its details are on their way. */
  readonly isComplete: boolean;
  /** The step of the picture's event that is being played. */
  readonly step: number | undefined;
  /** Why it's drawn without its details. */
  readonly withheld: 'cause' | 'prediction' | undefined;
  readonly isPast: boolean;
  /** Whether the picture's sentence is a caption of the lesson's step. */
  readonly isCaptioned?: boolean;
}

interface Options {
  readonly playsEvents: boolean;
  /** In another run, the same event can happen again. */
  readonly run: unknown;
}

/** Draws a scene: as it is once its event is over, and as it's shown while that event is being played. */
export function usePicture(
  draw: Diagram | undefined,
  scene: Omit<Scene, 'step'> | undefined,
  { playsEvents, run }: Options,
): Pick<ShownDiagram, 'picture' | 'step'> & { atRest: Picture | undefined } {
  const atRest = useMemo(() => scene && draw?.({ ...scene, step: undefined }), [draw, scene]);
  usePlayOnce(playsEvents ? atRest?.event : undefined, run);
  const step = useStage().playback.stepOf(atRest?.event);
  const picture = useMemo(
    () => (step === undefined ? atRest : draw!({ ...scene!, step })),
    [atRest, draw, scene, step],
  );
  return { atRest, picture, step };
}

/** An event that is older than this, in microseconds of the lab's time, isn't played unless the learner asks. */
const freshFor = 2_000_000;

/** Plays each event that happens while the learner is watching. */
function usePlayOnce(event: FastEvent | undefined, run: unknown): void {
  const stage = useStage();
  const seen = useMemo(() => ({ run, ids: new Set<string>() }), [run]);
  useLayoutEffect(() => {
    if (!event || seen.ids.has(event.id)) return;
    seen.ids.add(event.id);
    const { now = Infinity, rate = 0 } = stage.clock.peek() ?? {};
    const isWatched =
      stage.isReady && rate > 0 && rate <= watchableSpeed && now - event.at < freshFor * Math.max(1, rate);
    if (isWatched && !prefersStill()) stage.playback.play(event, 'usual');
  }, [event, stage, seen]);
}
