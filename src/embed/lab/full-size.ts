import { copyText } from '../../site/components/clipboard.ts';
import { toText } from '../../sharing/index.ts';
import { words, type Words } from '../words.ts';
import type { LabPage } from '../../site/state/lab-page.ts';

/** The address that opens a lab in its present state; undefined if the lab does not fit into one. */
async function addressOf({ lab, timeline }: LabPage, exercise: string | undefined): Promise<string | undefined> {
  const script = { header: lab.header, lines: lab.lines };
  const shared = { script, until: timeline.end, ...(exercise === undefined ? {} : { exercise }) };
  const packed = await toText(shared).catch(() => undefined);
  return packed && new URL(`#lab=${packed}`, location.href.replace(/[?#].*$/, '')).href;
}

/** Opens a lab in a window of its own. If the embedding page forbids that, shows the address to copy. */
export async function openFullSize(page: LabPage, exercise: string | undefined): Promise<void> {
  const address = await addressOf(page, exercise);
  const opened = address === undefined ? null : window.open(address);
  if (opened) opened.opener = null;
  else showAddress(address, words[page.locale].blocked, words[page.locale]);
}

/** Shows a lab's address to copy. */
export async function shareLab(page: LabPage, exercise: string | undefined): Promise<void> {
  showAddress(await addressOf(page, exercise), words[page.locale].share, words[page.locale]);
}

/** Shows an address to copy. Without one, it says that the lab is too large. */
function showAddress(address: string | undefined, about: string, w: Words): void {
  const dialog = document.createElement('dialog');
  dialog.className = 'address';
  dialog.setAttribute('aria-label', w.address);
  const text = document.createElement('p');
  text.textContent = address === undefined ? w.large : about;
  const field = document.createElement('input');
  field.readOnly = true;
  field.value = address ?? '';
  field.hidden = address === undefined;
  field.setAttribute('aria-label', w.address);
  dialog.append(text, field);
  dialog.onclose = () => dialog.remove();
  document.body.append(dialog);
  dialog.showModal();
  field.select();
  if (address !== undefined) void copyText(address);
}
