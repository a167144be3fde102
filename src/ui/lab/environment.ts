import type { ComponentType } from 'preact';
import { siteRoot as root } from '../layout/site-root.ts';
import type { TextEditorProps } from './editor/text-editor.ts';

/* What a lab's panes take from the site. Frames are built with ui/embedded/environment.ts in this file's place. */

export { loadDiagram } from './diagrams/load.ts';

/** Undefined where every device gets the light editor. */
export const loadMonaco: (() => Promise<{ default: ComponentType<TextEditorProps> }>) | undefined = async () => {
  // Monaco reads its translated messages while it loads.
  if (document.documentElement.lang === 'ko') await import('monaco-editor/nls/lang/ko');
  return import('./editor/CodeEditor.tsx');
};

const shareDialog = () => import('../sharing/ShareDialog.tsx');
/** Undefined where there's no playground to open a shared lab in. */
export const loadShareDialog = shareDialog as typeof shareDialog | undefined;

/** Undefined in a course package. */
export const siteRoot: () => URL | undefined = root;
