import type { PublishedLesson } from '../../lessons/formats/data.ts';
import { fromPublished, type LabModule, type LoadedLesson } from '../published.ts';

/** The only part of our lessons that is bundled. Node can't run this line, so it uses `loaders.ts` instead. */
const logic = import.meta.glob<LabModule>(
  ['../../../content/*/lab.ts', '../../../content/{guide,challenges}/*/lab.ts'],
  {
    eager: true,
  },
);

/** Builds a lesson of any course from its published data. */
export function buildLesson(id: string, published: PublishedLesson): LoadedLesson {
  const own = published.builtIn && Object.entries(logic).find(([path]) => path.endsWith(`/${id}/lab.ts`));
  return fromPublished(published, own?.[1]);
}
