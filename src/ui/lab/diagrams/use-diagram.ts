import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { usualDiagram } from '../../../lab/details/usual-diagram.ts';
import type { DiagramName, View } from '../../../lab/index.ts';
import { awaitsPrediction } from '../../lesson/goal/prediction-state.ts';
import { useLab } from '../context.tsx';
import { withoutFates, withoutTaskErrors } from '../hidden-causes.ts';
import type { LabPage } from '../lab-page.ts';
import { partsOf } from '../map/model/code.ts';
import { hostRows, mostPanels, type HostRow } from '../map/model/hosts.ts';
import type { FastEvent, Picture } from '../map/model/picture.ts';
import { prefersStill, watchableSpeed } from '../motion.ts';
import { ownAbandonedRequest, ownRequest } from '../why/problems.ts';
import { requestOf, type Diagram } from './diagram.ts';
import { loadDiagram } from '../environment.ts';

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
}

/** Draws the page's diagram for an element. While that is out of sight, nothing is loaded, read or drawn. */
export function useDiagram(element: RefObject<HTMLElement>, present: View | undefined): ShownDiagram | undefined {
  const page = useLab();
  const { diagrams, drawn, locale, t } = page;
  const isShown = useIsInSight(element) && present !== undefined;
  const { still, subject = diagrams.subject.value } = diagrams.illustration.value ?? {};
  const name = diagrams.wanted ?? fittingDiagram(page, present);
  const isDrawn = isShown && Object.keys(present.hosts).length <= mostPanels;
  const withheld = diagrams.hidesCause.value ? 'cause' : isDrawn && hidesAnswer(page) ? 'prediction' : undefined;
  const draw = useLoaded(isDrawn ? name : undefined);

  const isWatching = draw !== undefined && !withheld && !still;
  useEffect(() => (isWatching ? diagrams.watch(name) : undefined), [diagrams, isWatching, name]);
  useEffect(() => {
    if (!isShown) return undefined;
    diagrams.viewers.value++;
    return () => void diagrams.viewers.value--;
  }, [diagrams, isShown]);

  const sent = still ?? drawn.details;
  const details = !withheld && sent?.diagram === name ? sent.details : undefined;
  const command = page.lastCommands.latest;
  // The author's focus goes with the author's diagram.
  const isAuthors = name === (diagrams.preset ?? diagrams.step?.diagram ?? present?.drill?.diagram ?? name);
  const focus = isAuthors ? (diagrams.focus ?? present?.drill?.focus) : undefined;
  const scene = useMemo(() => {
    if (!isShown) return undefined;
    const view = still ? page.asShown(still.view) : withheld === 'cause' ? withoutTaskErrors(present) : present;
    const request = requestOf(view, subject, command);
    return {
      view,
      hosts: withheld ? hostRows(view, t).map(withoutFates) : hostRows(view, t),
      details,
      history: drawn.history,
      subject,
      focus: focus ?? [],
      request,
      command,
      colourOf: drawn.palette.of,
      locale,
      t,
    };
  }, [
    isShown,
    still,
    page,
    withheld,
    present,
    details,
    subject,
    focus,
    command,
    drawn.palette,
    drawn.history,
    locale,
    t,
  ]);
  const atRest = useMemo(() => scene && draw?.({ ...scene, step: undefined }), [draw, scene]);
  usePlayOnce(still ? undefined : atRest?.event);
  const step = diagrams.playback.stepOf(atRest?.event);
  const picture = useMemo(
    () => (step === undefined ? atRest : draw!({ ...scene!, step })),
    [atRest, draw, scene, step],
  );

  const isComplete = atRest !== undefined && (details ?? withheld) !== undefined;
  const sentence = isComplete ? atRest.sentence : undefined;
  useEffect(() => (sentence ? page.announcer.describe(partsOf(sentence).join('')) : undefined), [page, sentence]);
  return (
    scene && {
      name,
      view: scene.view,
      hosts: scene.hosts,
      picture,
      isComplete,
      step,
      withheld,
      isPast: still !== undefined,
    }
  );
}

/** For a lab whose step names no diagram. */
function fittingDiagram({ lastCommands }: LabPage, view: View | undefined): DiagramName {
  if (view?.drill?.diagram) return view.drill.diagram;
  const command = lastCommands.latest;
  if (view && (ownRequest(view, command) ?? ownAbandonedRequest(view, command))) return 'networks';
  return usualDiagram(view);
}

function hidesAnswer(page: LabPage): boolean {
  const { step, isUnveiled, illustration } = page.diagrams;
  if (!step || isUnveiled.value || illustration.value) return false;
  return Object.keys(step.predictions ?? {}).some((id) => awaitsPrediction(page, step.id, id));
}

function useIsInSight(element: RefObject<HTMLElement>): boolean {
  const [isInSight, setInSight] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setInSight(entries.at(-1)!.intersectionRatio > 0), {
      threshold: [0, 0.01],
    });
    observer.observe(element.current!);
    return () => observer.disconnect();
  }, [element]);
  return isInSight;
}

/** Milliseconds before a diagram that couldn't be fetched is tried again. */
const retryAfter = 5000;

/** A diagram's code. It isn't fetched before the lab or a recording of it is there, so that the first prompt doesn't wait for it. */
function useLoaded(name: DiagramName | undefined): Diagram | undefined {
  const [loaded, setLoaded] = useState<Partial<Record<DiagramName, Diagram>>>({});
  const [attempt, setAttempt] = useState(0);
  const { lab, drawn } = useLab();
  const isMissing = name !== undefined && !loaded[name] && (lab.isReady || drawn.isRecorded);
  useEffect(() => {
    if (!isMissing) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    loadDiagram(name).then(
      (draw) => setLoaded((others) => ({ ...others, [name]: draw })),
      () => (timer = setTimeout(() => setAttempt(attempt + 1), retryAfter)),
    );
    return () => clearTimeout(timer);
  }, [name, isMissing, attempt]);
  return name && loaded[name];
}

/** An event that is older than this, in microseconds of the lab's time, isn't played unless the learner asks. */
const freshFor = 2_000_000;

/** Plays each event that happens while the learner is watching. */
function usePlayOnce(event: FastEvent | undefined): void {
  const { lab, diagrams } = useLab();
  const played = useRef(new Set<string>());
  useLayoutEffect(() => {
    if (!event || played.current.has(event.id)) return;
    played.current.add(event.id);
    const { now = Infinity, rate = 0 } = lab.clock.peek() ?? {};
    const isWatched =
      lab.isReady && rate > 0 && rate <= watchableSpeed && now - event.at < freshFor * Math.max(1, rate);
    if (isWatched && !prefersStill()) diagrams.playback.play(event, 'usual');
  }, [event, lab, diagrams]);
  // After an undo, the same event can happen again.
  useEffect(() => lab.eachRun(() => played.current.clear()), [lab]);
}
