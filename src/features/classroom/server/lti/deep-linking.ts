import { randomInt } from 'node:crypto';
import { read } from '../../../../validation/read.ts';
import type { Lesson } from '../../../../lessons/model/schema.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { generatorVersion, maxSeed } from '../../../on-call/model/id.ts';
import { parseShiftId, formatShiftId, shiftLengths, shiftLevels } from '../../../on-call/model/shift/id.ts';
import { shiftWords } from '../../../on-call/words/index.ts';
import { maxPoints, shiftItem } from '../../model/marks/assignments.ts';
import { ltiWords, markWords } from '../../words/index.ts';
import { points as pointsSchema } from '../requests.ts';
import { newSecret } from '../secrets.ts';
import { claim, deepLinkClaim, gradings } from './claims.ts';
import { markup, type Html, type Page } from './pages.ts';
import { toolUrl, type Platform } from './platforms.ts';
import { LtiRefusal } from './refusal.ts';

/* A teacher picks what an activity shows: https://www.imsglobal.org/spec/lti-dl/v2p0 */

/** What the server's course offers. */
export interface Catalog {
  readonly title: string;
  readonly lessons: readonly Pick<Lesson, 'id' | 'title' | 'kind' | 'project'>[];
  readonly hasShifts: boolean;
}

/** What the picker has to remember of the platform's request. */
export interface PickRequest {
  readonly platform: string;
  readonly deployment: string;
  readonly returnUrl: string;
  readonly data: string | undefined;
  readonly locale: Locale;
  /** Whether the teacher has to say how the platform grades the activity. */
  readonly asksGrading: boolean;
}

const defaultPoints = 10;

const option = (value: string | number, label: string | number, isChosen = false): Html =>
  isChosen
    ? markup`<option value="${value}" selected>${label}</option>`
    : markup`<option value="${value}">${label}</option>`;

/** @param ticket the sealed `PickRequest` */
export function pickerPage(
  { locale, asksGrading }: PickRequest,
  { lessons, hasShifts }: Catalog,
  ticket: string,
): Page {
  const [w, sw] = [ltiWords[locale], shiftWords[locale]];
  const groupOf = ({ kind, project }: Catalog['lessons'][number]) =>
    kind === 'challenge' ? 'challenges' : project ? 'projects' : 'lessons';
  const groups = (['lessons', 'projects', 'challenges'] as const).flatMap((group) => {
    const options = lessons.flatMap((each) => (groupOf(each) === group ? option(each.id, each.title[locale]) : []));
    return options.length > 0 ? markup`<optgroup label="${w.groups[group]}">${options}</optgroup>` : [];
  });
  const shift = hasShifts
    ? [markup`<optgroup label="${w.groups.shifts}">${option('shift', markWords[locale].newShift)}</optgroup>`]
    : [];
  const grading = asksGrading
    ? [
        markup`<label><span>${w.grading.label}</span><select name="grading" required>${option('', w.grading.choose)}${gradings.map((each) => option(each, w.grading[each]))}</select></label>`,
      ]
    : [];
  const lengths = Array.from({ length: shiftLengths.max - shiftLengths.min + 1 }, (_, i) => shiftLengths.min + i);
  return {
    title: w.pick,
    body: markup`<form method="post" action="picked"><input type="hidden" name="ticket" value="${ticket}">
<label><span>${w.what}</span><select name="item">${groups}${shift}</select></label>
<label class="shift"><span>${sw.length}</span><select name="length">${lengths.map((n) => option(n, n, n === 3))}</select></label>
<label class="shift"><span>${sw.level}</span><select name="level">${shiftLevels.map((each) => option(each, sw.levels[each], each === 'mixed'))}</select></label>
<label><span>${markWords[locale].points}</span><input type="number" name="points" value="${defaultPoints}" min="1" max="${maxPoints}" required></label>
${grading}<p>${w.pickHelp}</p><button>${w.add}</button></form>`,
  };
}

function chosen(
  fields: URLSearchParams,
  { lessons, hasShifts }: Catalog,
  locale: Locale,
): { item: string; title: string } {
  const name = fields.get('item');
  const lesson = lessons.find(({ id }) => id === name);
  if (lesson) return { item: lesson.id, title: lesson.title[locale] };
  const shift = parseShiftId(
    [generatorVersion, fields.get('level'), fields.get('length'), randomInt(1, maxSeed)].join('-'),
  );
  if (name !== 'shift' || !hasShifts || typeof shift === 'string') throw new LtiRefusal('noLesson', name ?? '');
  const sw = shiftWords[locale];
  const summary = fill(sw.summary, { n: shift.length, level: sw.levels[shift.level] });
  return { item: shiftItem(formatShiftId(shift)), title: fill(ltiWords[locale].shift, { summary }) };
}

/**
 * The claims of the answer to the platform.
 * @throws LtiRefusal
 */
export function pickedClaims(
  platform: Platform,
  request: PickRequest,
  fields: URLSearchParams,
  catalog: Catalog,
): Record<string, unknown> {
  const { item, title } = chosen(fields, catalog, request.locale);
  const points = read(pointsSchema, Number(fields.get('points'))) ?? defaultPoints;
  const grading = gradings.find((each) => each === fields.get('grading'));
  const link = {
    type: 'ltiResourceLink',
    title,
    url: toolUrl(platform, 'launch'),
    custom: { item, points: String(points), ...(grading && { grading }) },
    lineItem: { scoreMaximum: points },
    // An LMS's frame is too small for a lesson beside its lab.
    window: { targetName: '_blank' },
  };
  return {
    iss: platform.clientId,
    aud: platform.issuer,
    nonce: newSecret(),
    [claim('message_type')]: 'LtiDeepLinkingResponse',
    [claim('version')]: '1.3.0',
    [claim('deployment_id')]: request.deployment,
    [deepLinkClaim('content_items')]: [link],
    [deepLinkClaim('data')]: request.data,
  };
}
