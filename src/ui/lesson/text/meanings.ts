/*
 * The meanings of terms, shown in place. A click, a tap or Enter opens one, and so does a mouse that rests on the term. Escape, a
 * click or the focus elsewhere and scrolling close it; so does a mouse that leaves it, unless it was clicked. The focus stays.
 */

/** Milliseconds for which the mouse rests on a term, or leaves it. */
const rest = 300;
/** Pixels between a meaning and its term, and between it and the edges of the window. */
const gap = 6;

let open: HTMLElement | undefined;
/** Whether the open meaning was clicked, and so stays open when the mouse leaves. */
let stays = false;

const termAt = (target: EventTarget | null): HTMLElement | undefined =>
  (target instanceof Element && target.closest<HTMLElement>('dfn')) || undefined;
const meaningOf = (term: HTMLElement): HTMLElement => term.querySelector<HTMLElement>('.means')!;

function close(): void {
  const term = open;
  open = undefined;
  if (!term?.isConnected) return;
  const meaning = meaningOf(term);
  // The focus may be on the link inside the meaning.
  if (meaning.contains(document.activeElement)) term.querySelector('a')!.focus({ preventScroll: true });
  meaning.hidePopover();
}

function show(term: HTMLElement): void {
  if (open === term) return;
  close();
  open = term;
  const meaning = meaningOf(term);
  meaning.showPopover();
  // If the term is broken over two lines, use its end.
  const at = [...term.firstElementChild!.getClientRects()].at(-1)!;
  const { width, height } = meaning.getBoundingClientRect();
  const below = at.bottom + gap;
  const top = below + height + gap > innerHeight ? at.top - gap - height : below;
  meaning.style.left = `${Math.max(gap, Math.min(at.left, innerWidth - width - gap))}px`;
  meaning.style.top = `${Math.max(gap, top)}px`;
}

/** Opens the meaning of a term that was clicked before this script ran (marked by EarlyClicks.astro). */
function press(link: Element): void {
  link.removeAttribute('aria-busy');
  const term = termAt(link)!;
  if (open === term && stays) return close();
  stays = true;
  show(term);
  document.labPage?.announcer.say(meaningOf(term).firstElementChild!.textContent);
}

export function showMeanings(): void {
  const pressed = 'dfn > a[aria-busy]';
  document.addEventListener('click', ({ target }) => {
    const link = target instanceof Element && target.closest(pressed);
    if (link) press(link);
    else if (!termAt(target)) close();
  });
  document.addEventListener('focusin', ({ target }) => termAt(target) !== open && close());
  document.addEventListener('keydown', ({ key }) => key === 'Escape' && close(), { capture: true });
  document.addEventListener(
    'scroll',
    ({ target }) => target instanceof Node && target.contains(open ?? null) && close(),
    {
      capture: true,
      passive: true,
    },
  );
  addEventListener('resize', close);

  let at: HTMLElement | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  document.addEventListener('pointerover', ({ target, pointerType }) => {
    const term = termAt(target);
    if (pointerType !== 'mouse' || term === at) return;
    at = term;
    clearTimeout(timer);
    timer = setTimeout(() => {
      if (open && (stays || open === term)) return;
      if (!term) return close();
      stays = false;
      show(term);
    }, rest);
  });

  const early = [...document.querySelectorAll(pressed)].at(-1);
  if (early) press(early);
}
