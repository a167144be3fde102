/*
 * The meanings of terms, shown in place. A click, a tap or Enter opens one, and so does a mouse that rests on the term. Escape, a
 * click or the focus elsewhere and scrolling close it; so does a mouse that leaves it, unless it was clicked. The focus stays.
 */

/** Milliseconds for which the mouse rests on a term, or leaves it. */
const rest = 300;
/** Pixels between a meaning and its term, and between it and the edges of the window. */
const gap = 6;

const termAt = (target: EventTarget | null): HTMLElement | undefined =>
  (target instanceof Element && target.closest<HTMLElement>('dfn')) || undefined;
const meaningOf = (term: HTMLElement): HTMLElement => term.querySelector<HTMLElement>('[popover]')!;

function place(term: HTMLElement): void {
  const meaning = meaningOf(term);
  // If the term is broken over two lines, use its end.
  const at = [...term.firstElementChild!.getClientRects()].at(-1)!;
  const { width, height } = meaning.getBoundingClientRect();
  const below = at.bottom + gap;
  const top = below + height + gap > innerHeight ? at.top - gap - height : below;
  meaning.style.left = `${Math.max(gap, Math.min(at.left, innerWidth - width - gap))}px`;
  meaning.style.top = `${Math.max(gap, top)}px`;
}

/** A script of the page marks the terms that are clicked: on the site, EarlyClicks.astro. */
const pressed = 'dfn > a[aria-busy]';

export function showMeanings(until: AddEventListenerOptions = {}): void {
  let open: HTMLElement | undefined;
  /** Whether the open meaning was clicked, and so stays open when the mouse leaves. */
  let stays = false;
  const close = (): void => {
    const term = open;
    open = undefined;
    if (!term?.isConnected) return;
    // The focus may be on the link inside the meaning.
    if (meaningOf(term).contains(document.activeElement)) term.querySelector('a')!.focus({ preventScroll: true });
    meaningOf(term).hidePopover();
  };
  const show = (term: HTMLElement, isClicked: boolean): void => {
    stays = isClicked;
    if (open === term) return;
    close();
    open = term;
    meaningOf(term).showPopover();
    place(term);
  };
  const press = (link: Element): void => {
    link.removeAttribute('aria-busy');
    const term = termAt(link)!;
    if (open === term && stays) return close();
    show(term, true);
    document.labPage?.announcer.say(meaningOf(term).firstElementChild!.textContent);
  };
  const onClick = ({ target }: Event): void => {
    const link = target instanceof Element && target.closest(pressed);
    if (link) press(link);
    else if (!termAt(target)) close();
  };
  const captured = { ...until, capture: true, passive: true };
  document.addEventListener('click', onClick, until);
  document.addEventListener('focusin', ({ target }) => termAt(target) !== open && close(), until);
  document.addEventListener('keydown', ({ key }) => key === 'Escape' && close(), captured);
  document.addEventListener('scroll', ({ target }) => (target as Node).contains(open ?? null) && close(), captured);
  addEventListener('resize', close, until);
  onRest((term) => {
    if (open && stays) return;
    if (term?.isConnected) show(term, false);
    else close();
  }, until);

  const early = [...document.querySelectorAll(pressed)].at(-1);
  if (early) press(early);
}

/** Calls back when the mouse has come to rest on a term, or beside all of them. */
function onRest(then: (term: HTMLElement | undefined) => void, until: AddEventListenerOptions): void {
  let at: HTMLElement | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const follow = ({ target, pointerType }: PointerEvent): void => {
    const term = termAt(target);
    if (pointerType !== 'mouse' || term === at) return;
    at = term;
    clearTimeout(timer);
    timer = setTimeout(() => then(term), rest);
  };
  document.addEventListener('pointerover', follow, until);
}
