import { player as en } from '../en/player.ts';
import { player as ko } from '../ko/player.ts';

export const playerWords = { en, ko };
