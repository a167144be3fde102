import { generatorVersion, parseIncidentId, type Difficulty, type IncidentId, type IncidentIdProblem } from './id.ts';

/**
 * Reads what someone typed or pasted to name an incident: its number, its ID, or any text with a link to it.
 *
 * @param difficulty for a number, which doesn't include one
 */
export function typedIncident(text: string, difficulty: Difficulty): IncidentId | IncidentIdProblem {
  // Korean and Japanese keyboards can produce full-width digits.
  const plain = text.normalize('NFKC').trim();
  const number = /^#?\s*(\d+|\d{1,3}[,. ]\d{3})$/.exec(plain)?.[1]?.replace(/\D/, '');
  if (number !== undefined) return parseIncidentId(`${generatorVersion}-${difficulty}-${number}`);
  return parseIncidentId(/incident=([\w-]+)/.exec(plain)?.[1] ?? plain);
}
