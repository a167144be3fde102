import { copyText } from '../controls/clipboard.ts';
import { toText } from '../../sharing/index.ts';
import { windowNameOf } from './lab-address.ts';
import { embedWords } from '../words/sections.ts';
import type { LabPage } from '../lab/lab-page.ts';

/** A lab in its present state, packed for an address; undefined if it does not fit into one. */
async function pack({ lab, timeline }: LabPage, exercise: string | undefined): Promise<string | undefined> {
  const script = { header: lab.header, lines: lab.lines };
  return toText({ script, until: timeline.end, ...(exercise === undefined ? {} : { exercise }) }).catch(
    () => undefined,
  );
}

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
  const packed = await pack(page, exercise);
  const opened = packed && window.open(addressOf(packed, page), windowNameOf(packed));
  if (opened) opened.opener = null;
  else showAddress(packed && addressOf(packed, page), 'blocked', page);
}

/** Shows a lab's address to copy. */
export async function shareLab(page: LabPage, exercise: string | undefined): Promise<void> {
  const packed = await pack(page, exercise);
  showAddress(packed && addressOf(packed, page), 'share', page);
}

/** Shows an address to copy. Without one, it says that the lab is too large. */
function showAddress(address: string | undefined, about: 'blocked' | 'share', { locale, t }: LabPage): void {
  const w = embedWords[locale];
  const dialog = document.createElement('dialog');
  dialog.className = 'address';
  dialog.setAttribute('aria-label', w.address);
  const text = document.createElement('p');
  text.textContent = address === undefined ? w.large : w[about];
  const field = document.createElement('input');
  field.readOnly = true;
  field.value = address ?? '';
  field.hidden = address === undefined;
  field.setAttribute('aria-label', w.address);
  const close = Object.assign(document.createElement('button'), { className: 'btn s', textContent: t.close });
  close.onclick = () => dialog.close();
  dialog.append(text, field, close);
  dialog.onclose = () => dialog.remove();
  document.body.append(dialog);
  dialog.showModal();
  field.select();
  if (address !== undefined) void copyText(address);
}
