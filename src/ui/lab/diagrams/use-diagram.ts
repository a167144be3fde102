import type { RefObject } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { usualDiagram } from '../../../lab/details/usual-diagram.ts';
import type { DiagramName, View } from '../../../lab/index.ts';
import { useLab } from '../context.tsx';
import { withoutFates, withoutTaskErrors, withoutTrouble } from '../hidden-causes.ts';
import type { LabPage } from '../lab-page.ts';
import { partsOf } from '../map/model/code.ts';
import { hostRows, mostPanels } from '../map/model/hosts.ts';
import { ownAbandonedRequest, ownRequest } from '../why/problems.ts';
import { requestOf, type Diagram } from './diagram.ts';
import { withoutLeftovers } from './leftovers.ts';
import { loadDiagram } from '../environment.ts';
import { useFault } from './use-fault.ts';
import { usePicture, type ShownDiagram } from './use-picture.ts';
import { useStepCaption } from './use-step-caption.ts';
import { hidesTrouble, reasonToWithhold } from './withheld.ts';

/** Draws the page's diagram for an element. While that is out of sight, nothing is loaded, read or drawn. */
export function useDiagram(element: RefObject<HTMLElement>, present: View | undefined): ShownDiagram | undefined {
  const page = useLab();
  const { diagrams, drawn, locale, t } = page;
  const isShown = useIsInSight(element) && present !== undefined;
  const { still, subject = diagrams.subject.value } = diagrams.illustration.value ?? {};
  const name = diagrams.wanted ?? fittingDiagram(page, present);
  const isDrawn = isShown && Object.keys(present.hosts).length <= mostPanels;
  const reason = reasonToWithhold(page);
  // An illustration is something that the learner has asked to see.
  const withheld = reason === 'prediction' && (!isDrawn || diagrams.illustration.value) ? undefined : reason;
  const draw = useLoaded(isDrawn ? name : undefined, page.lab.isReady || drawn.isRecorded);

  const isWatching = draw !== undefined && !withheld && !still;
  useEffect(() => (isWatching ? diagrams.watch(name) : undefined), [diagrams, isWatching, name]);
  useEffect(() => {
    if (!isShown) return undefined;
    diagrams.viewers.value++;
    return () => void diagrams.viewers.value--;
  }, [diagrams, isShown]);

  const sent = still ?? drawn.details;
  const details = !withheld && sent?.diagram === name ? sent.details : undefined;
  const command = diagrams.command.value;
  const since = still ? undefined : diagrams.since.value;
  // The author's focus goes with the author's diagram.
  const isAuthors = name === (diagrams.preset ?? diagrams.step?.diagram ?? present?.drill?.diagram ?? name);
  const focus = isAuthors ? (diagrams.focus ?? present?.drill?.focus) : undefined;
  const isUnexplained = hidesTrouble(page);
  const scene = useMemo(() => {
    if (!isShown) return undefined;
    const whole = still ? page.asShown(still.view) : withheld === 'cause' ? withoutTaskErrors(present) : present;
    const view = withoutLeftovers(whole, focus ?? []);
    const request = requestOf(view, subject, command);
    const hosts = withheld ? hostRows(view, t).map(withoutFates) : hostRows(view, t);
    return {
      view,
      hosts: isUnexplained ? hosts.map(withoutTrouble) : hosts,
      details,
      history: drawn.history,
      subject,
      focus: focus ?? [],
      request,
      command,
      since,
      colourOf: drawn.palette.of,
      locale,
      t,
    };
  }, [
    isShown,
    still,
    since,
    page,
    withheld,
    isUnexplained,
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
  const { atRest, step, ...drawing } = usePicture(draw, scene, { playsEvents: !still, run: page.lab.run });
  const general = useFault(page, name, still ? undefined : draw, scene, drawing.picture);
  const isSteps = diagrams.step?.diagram ? name === diagrams.step.diagram : diagrams.chosen.value === undefined;
  const isAsWritten = isSteps && details !== undefined && !diagrams.illustration.value && !subject;
  const caption = useStepCaption(page, isAsWritten ? atRest : undefined);
  const picture = useMemo(() => (general && caption ? { ...general, sentence: caption } : general), [general, caption]);

  const isComplete = atRest !== undefined && (details ?? withheld) !== undefined;
  const sentence = isComplete ? (caption ?? atRest.sentence) : undefined;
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
      isCaptioned: caption !== undefined,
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
export function useLoaded(name: DiagramName | undefined, isReady = true): Diagram | undefined {
  const [loaded, setLoaded] = useState<Partial<Record<DiagramName, Diagram>>>({});
  const [attempt, setAttempt] = useState(0);
  const isMissing = name !== undefined && !loaded[name] && isReady;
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
