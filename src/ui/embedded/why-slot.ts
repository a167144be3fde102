import type { ComponentType } from 'preact';
import { createWhySlot, type AnswerProps } from '../lab/why/WhySlot.tsx';
import { loadPart, siteRoot } from './lab-parts.ts';

const load = async () => ({ default: await loadPart<ComponentType<AnswerProps>>('why.js', 'swarmboxWhy') });

export const WhySlot = createWhySlot(load, siteRoot);
