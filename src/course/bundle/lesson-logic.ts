import type { LessonLogic, PublishedLesson } from '../../lessons/formats/data.ts';

/** The only part of our lessons that is bundled. Node can't run this line, so it uses `loaders.ts` instead. */
const logic = import.meta.glob<LessonLogic>(
  ['../../../content/*/lab.ts', '../../../content/{guide,challenges}/*/lab.ts'],
  {
    eager: true,
  },
);

/** A lesson's `lab.ts`. Another author's lesson has none, even if it's named like one of ours. */
export const logicOf = (id: string, { builtIn }: PublishedLesson): LessonLogic | undefined =>
  builtIn && Object.entries(logic).find(([path]) => path.endsWith(`/${id}/lab.ts`))?.[1];
