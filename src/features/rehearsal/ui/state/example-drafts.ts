import { emptyDraft, type Draft } from './draft.ts';
import { exampleProject, examples } from './examples.ts';
import { asProject } from './kinds.ts';

const project = asProject({ ...emptyDraft, texts: exampleProject });

/** The page's examples, in the order of its menu. */
export const exampleDrafts = {
  compose: { ...project, compose: { ...project.compose!, directory: 'blog' } },
  update: { ...emptyDraft, ...examples.update },
  volume: { ...emptyDraft, ...examples.volume },
} satisfies Record<string, Draft>;
