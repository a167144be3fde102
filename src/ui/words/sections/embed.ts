import { embed as en } from '../en/embed.ts';
import { embed as ko } from '../ko/embed.ts';

export const embedWords = { en, ko };

export type EmbedWords = typeof en;
