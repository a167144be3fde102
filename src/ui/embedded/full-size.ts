import { h } from 'preact';
import type { ScriptMoment } from '../../lab/index.ts';
import { openInBody } from '../controls/open-in-body.ts';
import { AddressDialog } from './AddressDialog.tsx';
import { toText } from '../../sharing/index.ts';
import { windowNameOf } from './lab-address.ts';
import { embedWords } from '../words/sections/embed.ts';
import type { LabPage } from '../lab/lab-page.ts';

const presentOf = ({ lab, timeline }: LabPage): ScriptMoment => ({
  script: { header: lab.header, lines: [...lab.lines] },
  until: timeline.end,
});

/** A lab, packed for an address; undefined if it does not fit into one. */
const pack = (moment: ScriptMoment, exercise: string | undefined): Promise<string | undefined> =>
  toText({ ...moment, ...(exercise === undefined ? {} : { exercise }) }).catch(() => undefined);

/** The address that opens a packed lab. Of this frame's options, it keeps only the lesson's text and the incident. */
function addressOf(packed: string, { lesson }: LabPage): string {
  const kept = new URLSearchParams(
    [...new URLSearchParams(location.search)].filter(
      ([name, value]) => name === 'incident' || (name === 'text' && value === 'full'),
    ),
  );
  // The poster doesn't unpack the lab.
  if (lesson?.labStep && lesson.indexOf(lesson.labStep) > 0) kept.set('step', lesson.labStep);
  const query = String(kept);
  return `${location.href.replace(/[?#].*$/, '')}${query && `?${query}`}#lab=${packed}`;
}

/** Opens a lab in a window of its own. If the embedding page forbids that, shows the address to copy. */
export async function openFullSize(page: LabPage, exercise: string | undefined): Promise<void> {
  const packed = await pack(presentOf(page), exercise);
  const opened = packed && window.open(addressOf(packed, page), windowNameOf(packed));
  if (opened) opened.opener = null;
  else shareLab(page, exercise, 'blocked');
}

/** Shows a lab's address to copy. */
export function shareLab(page: LabPage, exercise: string | undefined, about: 'blocked' | 'share' = 'share'): void {
  const addressAt = async (moment: ScriptMoment): Promise<string | undefined> => {
    const packed = await pack(moment, exercise);
    return packed && addressOf(packed, page);
  };
  const text = embedWords[page.locale][about];
  openInBody((onClose) => h(AddressDialog, { page, moment: presentOf(page), text, addressOf: addressAt, onClose }));
}
