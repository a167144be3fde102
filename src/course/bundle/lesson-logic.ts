import type { PublishedLesson } from '../../lessons/formats/data.ts';
import type { LabModule } from '../published.ts';

/** The only part of our lessons that is bundled. Node can't run this line, so it uses `loaders.ts` instead. */
const logic = import.meta.glob<LabModule>(
  ['../../../content/*/lab.ts', '../../../content/{guide,challenges}/*/lab.ts'],
  {
    eager: true,
  },
);

/** A lesson's `lab.ts`. Another author's lesson has none, even if it's named like one of ours. */
export const logicOf = (id: string, { builtIn }: PublishedLesson): LabModule | undefined =>
  builtIn && Object.entries(logic).find(([path]) => path.endsWith(`/${id}/lab.ts`))?.[1];
