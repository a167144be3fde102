import { parseIncidentId, type IncidentId, type IncidentIdProblem } from '../../model/id.ts';

export interface BadIncidentLink {
  readonly problem: IncidentIdProblem;
  /** What the address has in place of an ID, shortened for a message. */
  readonly text: string;
}

const longestText = 40;

/** Reads `#incident=1-medium-4127`. Undefined if the fragment names no incident. */
export function incidentIn(hash: string): IncidentId | BadIncidentLink | undefined {
  // Some mail and chat programs escape the equals sign.
  const fields = new URLSearchParams(hash.replace(/^#/, '').replace(/%3d/gi, '='));
  const text = [...fields].find(([name]) => name.toLowerCase() === 'incident')?.[1];
  if (text === undefined) return undefined;
  const id = parseIncidentId(text);
  if (typeof id !== 'string') return id;
  const shown = text.replaceAll('`', '').trim() || '…';
  return { problem: id, text: shown.length > longestText ? `${shown.slice(0, longestText)}…` : shown };
}
