import { statSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { LessonLogic } from '../../lessons/formats/data.ts';
import { logicPath } from './disk-folder.ts';

/** The exports of a folder's `lab.ts`; none if it has no such file. */
export async function importLogic(folder: string): Promise<LessonLogic> {
  const path = logicPath(folder);
  if (path === undefined) return {};
  // The query makes a long-running process import the file again once it has changed.
  const url = `${pathToFileURL(path).href}?saved=${Math.round(statSync(path).mtimeMs)}`;
  return (await import(/* @vite-ignore */ url)) as LessonLogic;
}
