import { menu as en } from '../en/menu.ts';
import { menu as ko } from '../ko/menu.ts';

export const menuWords = { en, ko };
