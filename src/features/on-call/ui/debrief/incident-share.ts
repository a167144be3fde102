import type { CalendarDay } from '../../model/daily.ts';
import { signOf, type Debrief } from '../../model/debrief/debrief.ts';
import { withQuality } from '../../model/repair-quality.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { incidentDebriefWords, incidentWords } from '../../words/index.ts';
import { clockTime } from '../traffic-graph.ts';

export interface ShareContext {
  /** The incident's address. */
  readonly link: string;
  /** The day whose incident it is, if the learner played it as the incident of the day. */
  readonly day: CalendarDay | undefined;
  readonly isFirstTry: boolean;
  /** How many the repair had, once that is known. */
  readonly sideEffects?: number | undefined;
}

const glyphs = { looked: '○', changed: '■', revealed: '◆' };
/** With this many, the whole text still fits into a post of 280 characters. */
const mostGlyphs = 24;
const millisecondsPerDay = 24 * 60 * 60 * 1000;

/** A result to post anywhere. It never names the title, a command, a host or the lesson. */
export function shareText(
  debrief: Debrief,
  { link, day, isFirstTry, sideEffects }: ShareContext,
  locale: Locale,
): string {
  const { incident, resolved, pagedAt, endedAt, counts, events } = debrief;
  const [w, { difficulties }] = [incidentDebriefWords[locale].share, incidentWords[locale]];
  const names = { number: incident.id.seed, difficulty: difficulties[incident.id.difficulty] };
  const date = day === undefined ? undefined : new Date(day * millisecondsPerDay).toISOString().slice(0, 10);
  const result = [
    withQuality(fill(resolved ? w.resolved : w.gaveUp, { time: clockTime(endedAt - pagedAt) }), sideEffects, locale),
    counts.hints === 0 ? w.noHints : fill(w.hints, { n: counts.hints }),
    ...(isFirstTry ? [] : [w.repeated]),
  ];
  const signs = events.flatMap((event) => (event.kind === 'activity' ? glyphs[signOf(event)] : []));
  return [
    date === undefined ? fill(w.incident, names) : fill(w.daily, { ...names, date }),
    result.join(' · '),
    ...(signs.length === 0 ? [] : [shortened(signs).join(' ')]),
    link,
  ].join('\n');
}

/** Keeps both ends and every diamond, and counts what lies between them: `+12`. */
function shortened(signs: readonly string[]): readonly string[] {
  if (signs.length <= mostGlyphs) return signs;
  const atEachEnd = (mostGlyphs - 8) / 2;
  const parts: (string | number)[] = [];
  for (const [index, sign] of signs.entries()) {
    const last = parts.at(-1);
    if (index < atEachEnd || index >= signs.length - atEachEnd || sign === glyphs.revealed) parts.push(sign);
    else if (typeof last === 'number') parts[parts.length - 1] = last + 1;
    else parts.push(1);
  }
  return parts.map((part) => (typeof part === 'number' ? `+${part}` : part));
}
