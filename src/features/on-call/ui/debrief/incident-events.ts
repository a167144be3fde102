import type { LooseEnd } from '../../model/debrief/loose-ends.ts';
import type { Incident } from '../../model/incident.ts';
import type { Activity } from '../../model/debrief/activity.ts';
import { wasRefused } from '../../model/debrief/impact.ts';
import type { ActivityEvent, Debrief, DebriefEvent } from '../../model/debrief/debrief.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { incidentDebriefWords } from '../../words/index.ts';
import { clockTime, percent } from '../traffic-graph.ts';

/* Puts a debrief into words, for its page and its post-mortem alike. */

export interface EventWords {
  /** A few words in bold before the text. */
  readonly lead?: string;
  /** Our own words, which may contain `code`. */
  readonly text?: string;
  /** What the learner typed, which is never markup. */
  readonly typed?: string;
  /** Where a command ran. */
  readonly place?: string;
  /** What came of it. */
  readonly note?: string;
}

/** Characters that control a terminal or reorder the text around them. Tabs and line feeds are harmless. */
const invisible = /(?![\t\n])[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/** Writes invisible characters as escapes: `\u001b`. */
export const printable = (text: string): string =>
  text.replace(invisible, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** The headline: the fault, or how many there were. */
export const debriefTitle = ({ incident: { faults } }: Debrief, locale: Locale): string =>
  faults.length === 1
    ? faults[0].title[locale]
    : fill(incidentDebriefWords[locale].severalCauses, { n: faults.length });

export function debriefStats(debrief: Debrief, locale: Locale): { name: string; value: string }[] {
  const { incident, pagedAt, shownAt, endedAt, resolved, counts } = debrief;
  const w = incidentDebriefWords[locale].stats;
  const all = incident.faults.length;
  const partly = counts.shown === 0 ? w.never : fill(w.some, { n: counts.shown, all });
  return [
    { name: all === 1 ? w.shown : w.allShown, value: shownAt === undefined ? partly : clockTime(shownAt - pagedAt) },
    { name: resolved ? w.resolved : w.gaveUp, value: clockTime(endedAt - pagedAt) },
    { name: w.commands, value: String(counts.commands) },
    { name: w.hints, value: String(counts.hints) },
  ];
}

export function requestCounts({ periods }: Debrief): { requests: number; failed: number } {
  const sum = (key: 'requests' | 'failed'): number => periods.reduce((total, period) => total + period[key], 0);
  return { requests: sum('requests'), failed: sum('failed') };
}

/** The label of the line that revealed a fault. */
export function revealedLabel({ incident }: Debrief, fault: number, locale: Locale): string {
  const w = incidentDebriefWords[locale];
  return incident.faults.length === 1 ? w.firstShown : fill(w.firstShownOf, { n: fault + 1 });
}

/** A sentence for each fault that no output revealed. */
export function neverShown({ paths }: Debrief, locale: Locale): string[] {
  const w = incidentDebriefWords[locale];
  return paths.flatMap((steps, index) => {
    if (!steps.some(({ wasMissed }) => wasMissed)) return [];
    return paths.length === 1 ? w.neverShown : fill(w.neverShownOf, { n: index + 1 });
  });
}

export function eventWords({ incident }: Debrief, event: DebriefEvent, locale: Locale): EventWords {
  const w = incidentDebriefWords[locale].events;
  switch (event.kind) {
    case 'broke':
      return { lead: w.broke, text: event.fault.event[locale] };
    case 'paged':
      return { text: fill(w.paged, { author: incident.report.author[locale] }) };
    case 'hint': {
      const template = incident.faults.length === 1 ? w.hint : w.hintOfCause;
      return { text: fill(template, { level: event.level, n: event.fault + 1 }) };
    }
    case 'map':
    case 'why':
      return { text: w[event.kind] };
    case 'resolved':
      return { lead: w.resolved, text: w.resolvedText };
    case 'gaveUp':
      return { lead: w.gaveUp, text: w.gaveUpText };
    case 'activity': {
      const note = noteOn(incident, event, locale);
      return { ...actionWords(event.activity, locale), ...(note && { note }) };
    }
  }
}

function actionWords(activity: Activity, locale: Locale): EventWords {
  const w = incidentDebriefWords[locale];
  if (activity.kind === 'page') return { text: w.actions.page, typed: activity.url };
  const { host } = activity;
  if (activity.kind === 'file') return { text: fill(w.actions.file, { host }), typed: activity.path };
  if (activity.kind !== 'command')
    return { text: fill(w.actions[`${activity.kind}${activity.on ? 'On' : 'Off'}`], { host }) };
  const { text, container } = activity;
  // A container's host name is the learner's choice.
  const place = container ? fill(w.inContainer, { host, container: printable(container) }) : fill(w.onHost, { host });
  return { typed: text, place };
}

function noteOn({ faults }: Incident, { activity, impact }: ActivityEvent, locale: Locale): string | undefined {
  const w = incidentDebriefWords[locale];
  if (activity.kind === 'command' && activity.effect === 'changed' && wasRefused(activity))
    return fill(w.exited, { status: activity.end!.exit });
  if (!impact) return undefined;
  const { trend, before, after, changes } = impact;
  // A right step may have no effect yet: the repair has further steps, or another fault hides its result.
  if (trend === 'same') {
    if (activity.kind !== 'command') return w.keptFailing;
    const known = faults.flatMap(({ repairs }) => repairs.flatMap(({ commands }) => commands));
    if (known.some(({ host, line }) => host === activity.host && line === activity.text)) return w.repairStep;
    if (faults.length > 1) return w.keptFailing;
  }
  const sentence = fill(w.impacts[trend], { before: percent(before), after: percent(after) });
  return changes === 1 ? sentence : fill(w.together, { n: changes, impact: sentence });
}

export function looseEndText(looseEnd: LooseEnd, locale: Locale): string {
  const w = incidentDebriefWords[locale].looseEnds;
  if (looseEnd.kind !== 'outage') return fill(w[looseEnd.kind], looseEnd);
  const { changedAt, from, length, before, during } = looseEnd;
  return fill(w.outage, {
    changed: clockTime(changedAt),
    time: clockTime(from),
    seconds: length / 1_000_000,
    before: percent(before),
    during: percent(during),
  });
}
