import { useEffect, useMemo, useState } from 'preact/hooks';
import { isByLearner, markedStep } from '../../../client/script.ts';
import type { DiagramName, Still } from '../../../lab/index.ts';
import { fill } from '../../words/index.ts';
import type { LabPage } from '../lab-page.ts';
import { hostRows } from '../map/model/hosts.ts';
import type { Picture } from '../map/model/picture.ts';
import type { Diagram, Scene } from './diagram.ts';

/** When the learner began to look for the cause that the step hides, if they have since repaired it. */
function beforeRepair({ lab, lesson, diagrams: { step } }: LabPage): number | undefined {
  if (!step?.found || lesson?.labStep !== step.id || !lesson.resultsOf(step.id)?.met) return undefined;
  const begun = lab.lines.findLastIndex(({ input }) => markedStep(input, 'step') === step.id);
  return lab.lines.slice(begun).find(isByLearner)?.at;
}

/** A picture of a repaired lab doesn't show what was wrong, so this adds what the same diagram had to say before. */
export function useFault(
  page: LabPage,
  name: DiagramName,
  draw: Diagram | undefined,
  scene: Omit<Scene, 'step'> | undefined,
  picture: Picture | undefined,
): Picture | undefined {
  const at = scene?.details && name === page.diagrams.step?.diagram ? beforeRepair(page) : undefined;
  const [earlier, setEarlier] = useState<{ at: number; still: Still | undefined }>();
  useEffect(() => {
    if (at !== undefined) void page.lab.run?.still(name, at).then((still) => setEarlier({ at, still }));
  }, [page, name, at]);
  const still = earlier?.at === at ? earlier?.still : undefined;
  return useMemo(() => {
    if (still?.diagram !== name || !draw || !scene || !picture) return picture;
    const { view, details } = still;
    const unprompted = {
      command: undefined,
      request: undefined,
      since: undefined,
      subject: undefined,
      step: undefined,
    };
    const past = { ...scene, ...unprompted, view, details, hosts: hostRows(view, scene.t) };
    return { ...picture, earlier: fill(scene.t.diagrams.beforeRepair, { what: draw(past).sentence }) };
  }, [still, name, draw, scene, picture]);
}
