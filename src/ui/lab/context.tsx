import { createContext, type ComponentType, type JSX } from 'preact';
import { useContext, useLayoutEffect, useState } from 'preact/hooks';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import type { Stage } from './diagrams/stage.ts';
import type { LabPage } from './lab-page.ts';

export const LabContext = createContext<LabPage | undefined>(undefined);

/** The page of the surrounding lab. */
export function useLab(): LabPage {
  const page = useContext(LabContext);
  if (!page) throw new Error('This component must be inside a LabContext or a LabPlaceholder.');
  return page;
}

/** Undefined where a recording is played, whose pictures have no controls. */
export const useLiveLab = (): LabPage | undefined => useContext(LabContext);

/** A player provides it. A lab's page has its own. */
export const StageContext = createContext<Stage | undefined>(undefined);

/** Undefined outside both a lab and a player. */
export function useOptionalStage(): Stage | undefined {
  const [stage, page] = [useContext(StageContext), useContext(LabContext)];
  return page?.stage ?? stage;
}

export const useStage = (): Stage => useOptionalStage()!;

/** The running lesson; undefined on a page without one, when the site is built, and during hydration. */
export const useLesson = (): LessonRunner | undefined => useContext(LabContext)?.lesson;

/**
 * Turns a component into an island that gets the document's lab. Use it with `client:prompt`, which waits for that lab.
 *
 * Hydration reuses the built page's elements without correcting them, so the first render must be the same as at build
 * time, whatever has happened in the lab since. The lab is therefore provided only after that render.
 */
export function island<P extends object>(Component: ComponentType<P>): (props: P) => JSX.Element {
  return function Island(props) {
    const [page, setPage] = useState<LabPage>();
    useLayoutEffect(() => setPage(document.labPage), []);
    return (
      <LabContext.Provider value={page}>
        <Component {...props} />
      </LabContext.Provider>
    );
  };
}
