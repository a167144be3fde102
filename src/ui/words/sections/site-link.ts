import { siteLinks as en } from '../en/site-links.ts';
import { siteLinks as ko } from '../ko/site-links.ts';

export const siteLinkWords = { en, ko };
