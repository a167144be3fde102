import type { ComponentType } from 'preact';
import { createWhySlot, type AnswerProps } from '../lab/why/WhySlot.tsx';
import { loadScript } from './load.ts';
import { framePageId, type FramePage } from './frame-page.ts';

/* A frame can't import modules, so the panel's content and sentences are in why.js, beside lab.js. */

const labScript = (document.currentScript as HTMLScriptElement).src;
const files = (): FramePage['files'] =>
  (JSON.parse(document.getElementById(framePageId)!.textContent) as FramePage).files;

async function load(): Promise<{ default: ComponentType<AnswerProps> }> {
  const scope = self as { swarmboxWhy?: ComponentType<AnswerProps> };
  if (!scope.swarmboxWhy) await loadScript(new URL(`why.js?${files().version}`, labScript).href);
  return { default: scope.swarmboxWhy! };
}

// A course package has no site, which its missing worker shows.
export const WhySlot = createWhySlot(load, () => (files().worker ? new URL('../../', labScript) : undefined));
