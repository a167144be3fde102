import { parseIncidentId } from '../model/id.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { incidentPosterWords } from '../words/index.ts';

/* The script of frames for incidents, loaded before frame.ts, which uses it as `swarmboxIncidentPoster`. */

/**
 * Names the incident of the address on the poster. If its ID can't be read, replaces the poster with the reason, and
 * returns a message for the embedding page.
 */
export default function showIncident(locale: Locale): string | undefined {
  const w = incidentPosterWords[locale];
  const text = new URLSearchParams(location.search).get('incident') ?? '';
  const id = parseIncidentId(text);
  if (typeof id !== 'string') {
    document.title = document.getElementById('title')!.textContent = fill(w.titles[id.difficulty], { n: id.seed });
    return undefined;
  }
  const values = { id: text.slice(0, 60) };
  const heading = document.createElement('h1');
  heading.textContent = fill(w[id], values);
  document.getElementById('poster')!.replaceChildren(heading);
  document.getElementById('full')!.hidden = true;
  return fill(incidentPosterWords.en[id], values);
}
