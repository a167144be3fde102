import { blanksOf, filledIn } from '../../../lessons/model/blanks.ts';
import * as css from './blanks.module.css';

/* The fields of Blanks.tsx. A blank's text field holds its value, also when it's picked from the choices. */

/** The block with blanks that an element is part of. */
export const blanksAround = (element: Element | null | undefined): HTMLElement | undefined =>
  element?.closest<HTMLElement>(`.${css.blanks}`) ?? undefined;

function pick(select: HTMLSelectElement): void {
  const field = select.closest(`.${css.field}`);
  if (!field) return;
  field.querySelector('input')!.value = field.querySelector(`.${css.chosen}`)!.textContent = select.value;
}

const fieldsOf = (block: Element): HTMLElement[] => [...block.querySelectorAll<HTMLElement>(`.${css.field}`)];
const controlsOf = (field: Element): HTMLElement[] => [...field.querySelectorAll<HTMLElement>('input, select')];
const valueOf = (field: Element): string => field.querySelector('input')!.value.trim();
const hostList = (block: Element): HTMLSelectElement | null => block.querySelector(`.${css.host}`);

export const choosesHost = (block: Element): boolean => hostList(block) !== null;

/** The first control of a block that is still empty. */
function firstEmpty(block: Element): HTMLElement | undefined {
  const controls = fieldsOf(block)
    .filter((field) => valueOf(field) === '')
    .flatMap(controlsOf);
  const hosts = hostList(block);
  return controls.find((each) => each.checkVisibility()) ?? (hosts?.value === '' ? hosts : undefined);
}

/** Says so if a blank has one of the author's wrong choices, because Docker may well accept it. */
export function pointOutWrongChoice(block: HTMLElement, say: (text: string) => void): void {
  const blanks = blanksOf(block.dataset['template']!);
  const wrong = fieldsOf(block).filter((field, i) => {
    const { answer, choices } = blanks[i]!;
    return valueOf(field) !== answer && choices.includes(valueOf(field));
  });
  for (const control of wrong.flatMap(controlsOf)) control.ariaInvalid = 'true';
  const isWrong = wrong.length > 0;
  const mistake = block.querySelector<HTMLElement>(`.${css.mistake}`)!;
  mistake.hidden = !isWrong;
  if (isWrong) say(mistake.textContent);
}

/**
 * The text as the learner has filled it in, and the host if it was theirs to choose. If a blank is empty, it gets the
 * focus instead.
 */
export function readBlanks(
  block: HTMLElement,
  say: (text: string) => void,
): { text: string; host?: string } | undefined {
  const [empty, notice] = [firstEmpty(block), block.querySelector<HTMLElement>(`.${css.lacking}`)!];
  notice.hidden = !empty;
  if (empty) {
    empty.focus();
    return void say(notice.textContent);
  }
  const [values, host] = [fieldsOf(block).map(valueOf), hostList(block)?.value];
  pointOutWrongChoice(block, say);
  return { text: filledIn(block.dataset['template']!, (_, i) => values[i]!), ...(host && { host }) };
}

/** Keeps each blank's controls in step. Enter moves on to an empty blank, and after the last one presses the block's button. */
export function startBlanks(until: AddEventListenerOptions): void {
  // On a slow connection, a choice may be older than this script.
  for (const select of document.querySelectorAll<HTMLSelectElement>(`.${css.field} > select`))
    if (select.value !== '') pick(select);
  const onInput = ({ target }: Event): void => {
    const block = target instanceof Element && blanksAround(target);
    if (!block) return;
    if (target instanceof HTMLSelectElement) pick(target);
    for (const control of controlsOf(target.closest(`.${css.field}`) ?? target)) control.ariaInvalid = null;
    for (const notice of block.querySelectorAll<HTMLElement>(`.${css.lacking}, .${css.mistake}`)) notice.hidden = true;
  };
  const onKey = ({ key, target, isComposing, altKey, repeat }: KeyboardEvent): void => {
    const block = key === 'Enter' && target instanceof HTMLInputElement && blanksAround(target);
    if (!block || isComposing || altKey || repeat) return;
    const empty = target.value.trim() === '' ? undefined : firstEmpty(block);
    if (empty) empty.focus();
    else block.querySelector<HTMLElement>('[data-finish]')!.click();
  };
  document.addEventListener('input', onInput, until);
  document.addEventListener('keydown', onKey, until);
}
