import type { LooseEnd } from '../../model/debrief/loose-ends.ts';
import { foldLooks, type PathStep, type Debrief, type DebriefRow } from '../../model/debrief/debrief.ts';
import { sideEffectCount } from '../../model/debrief/side-effects.ts';
import { withQuality } from '../../model/repair-quality.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { incidentDebriefWords, incidentWords } from '../../words/index.ts';
import {
  eventWords,
  looseEndText,
  neverShown,
  printable,
  requestCounts,
  revealedLabel,
  debriefStats,
} from './incident-events.ts';
import { clockTime } from '../traffic-graph.ts';
import { fenceFor } from '../../../../ui/sharing/markdown.ts';

/** The lessons' titles and full addresses, by ID. */
export type LessonLinks = Readonly<
  Record<string, { readonly title: string; readonly href: string; readonly target?: string }>
>;

export interface PostMortemLinks {
  readonly incident: string;
  readonly lessons: LessonLinks;
}

const escaped = (text: string): string => text.replace(/[\\`*[\]<>|~&$]|(?<![a-z\d])_|_(?![a-z\d])/gi, '\\$&');

/** One of our texts, in which only `code` is markup. */
const prose = (text: string): string =>
  text
    .split('`')
    .map((part, i) => (i % 2 === 1 ? part : escaped(part)))
    .join('`');

/** A block that nothing in its text can end. */
function block(text: string, language: string): string {
  const fence = fenceFor(text);
  return `${fence}${language}\n${printable(text)}\n${fence}`;
}

/** A list item of several paragraphs or blocks. */
function item(marker: string, parts: readonly string[]): string {
  const indent = ' '.repeat(marker.length + 1);
  return `${marker} ${parts.join('\n\n').replace(/\n(?!\n)/g, `\n${indent}`)}`;
}

const section = (title: string, parts: readonly string[]): string[] =>
  parts.length === 0 ? [] : [`## ${title}`, ...parts];

/**
 * A debrief as a short Markdown document. Whatever the learner typed or saw is in fenced blocks, so it stays text.
 * @param found the side effects and loose ends, if they're known
 */
export function postMortem(
  debrief: Debrief,
  links: PostMortemLinks,
  locale: Locale,
  found?: readonly LooseEnd[],
): string {
  const looseEnds = found ?? [];
  const { id, title, faults, oddities } = debrief.incident;
  const w = incidentDebriefWords[locale];
  const name = fill(w.postMortem.incident, {
    number: id.seed,
    difficulty: incidentWords[locale].difficulties[id.difficulty],
  });
  const timeline = foldLooks(debrief.events).map((row) => item('-', timelineItem(debrief, row, locale)));
  const isSpelledOut = quotedTexts(debrief, locale).some((text) => printable(text) !== text);
  const prevention = faults.map(({ prevention: text, lesson }) => {
    const link = links.lessons[lesson];
    return `- ${prose(text[locale])}${link ? ` [${escaped(link.title)}](${link.href})` : ''}`;
  });
  return `${[
    `# ${fill(w.postMortem.title, { title: prose(title[locale]) })}`,
    `[${name}](${links.incident}) · **${debrief.resolved ? withQuality(w.resolved, found && sideEffectCount(found), locale) : w.notResolved}**`,
    ...section(w.postMortem.summary, [
      fill(w.postMortem.requests, requestCounts(debrief)),
      debriefStats(debrief, locale)
        .map((stat) => `- ${stat.name}: ${stat.value}`)
        .join('\n'),
    ]),
    ...section(
      fill(w.postMortem.causes, { n: faults.length }),
      faults.flatMap((fault, i) => [
        `### ${faults.length > 1 ? `${i + 1}. ` : ''}${prose(fault.title[locale])}`,
        prose(fault.explanation[locale]),
      ]),
    ),
    ...section(w.timeline, [
      w.postMortem.times + (isSpelledOut ? ` ${w.postMortem.spelledOut}` : ''),
      ...timeline,
      ...neverShown(debrief, locale),
    ]),
    ...section(
      w.path,
      debrief.paths.flat().map((step, i) => item(`${i + 1}.`, pathItem(step, locale))),
    ),
    ...section(
      w.looseEnds.title,
      looseEnds.length === 0 ? [] : [looseEnds.map((each) => `- ${prose(looseEndText(each, locale))}`).join('\n')],
    ),
    ...section(w.prevention, [prevention.join('\n')]),
    ...section(
      w.oddities,
      oddities.length === 0 ? [] : [oddities.map((text) => `- ${prose(text[locale])}`).join('\n')],
    ),
  ].join('\n\n')}\n`;
}

const quotedTexts = (debrief: Debrief, locale: Locale): string[] =>
  debrief.events.flatMap((event) =>
    event.kind === 'activity'
      ? [eventWords(debrief, event, locale).typed ?? '', ...event.revealed.map(({ line }) => line)]
      : [],
  );

function timelineItem(debrief: Debrief, row: DebriefRow, locale: Locale): string[] {
  const w = incidentDebriefWords[locale];
  const time = `**${clockTime(row.at - debrief.pagedAt)}**`;
  if (row.kind === 'looks') {
    const typed = row.events.map((event) => eventWords(debrief, event, locale).typed);
    return [`${time} ${fill(w.postMortem.looks, { n: typed.length })}`, block(typed.join('\n'), 'sh')];
  }
  const { lead, text, typed, place, note } = eventWords(debrief, row, locale);
  if (row.kind !== 'activity') return [[time, lead, prose(text ?? '')].filter(Boolean).join(' ')];
  const heading = place === undefined ? prose(text ?? '') : `${w.signs[row.activity.effect]} (${escaped(place)}):`;
  return [
    `${time} ${heading}`,
    ...(typed === undefined ? [] : [block(typed, place === undefined ? 'text' : 'sh')]),
    ...row.revealed.flatMap(({ fault, line }) => [`${revealedLabel(debrief, fault, locale)}:`, block(line, 'text')]),
    ...(note === undefined ? [] : [note]),
  ];
}

function pathItem({ commands, purpose, wasMissed }: PathStep, locale: Locale): string[] {
  const w = incidentDebriefWords[locale];
  const lines = commands.flatMap(({ host, line }, i) =>
    host === commands[i - 1]?.host ? [line] : [`# ${fill(w.onHost, { host })}`, line],
  );
  return [prose(purpose[locale]) + (wasMissed ? ` **${w.missed}**` : ''), block(lines.join('\n'), 'sh')];
}
