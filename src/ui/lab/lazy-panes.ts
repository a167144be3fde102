/* The heavy panes, which load when they're opened. Frames are built with ui/embedded/environment.ts in this file's place. */

export const loadWhy = () => import('./why/WhyAnswer.tsx');

export const loadEditorPane = () => import('./editor/EditorPane.tsx');
