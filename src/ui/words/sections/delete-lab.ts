import { deleteLabs as en } from '../en/delete-labs.ts';
import { deleteLabs as ko } from '../ko/delete-labs.ts';

export const deleteLabWords = { en, ko };
