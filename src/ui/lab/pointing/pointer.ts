import { effect, untracked } from '@preact/signals';
import { fill } from '../../words/index.ts';
import { pointingWords } from '../../words/sections/pointing.ts';
import type { LabPage } from '../lab-page.ts';
import { isSameThing, type Thing } from '../map/model/things.ts';
import type { CommandMark } from './command-marks.ts';
import type { Entry } from './directory.ts';
import { knowledgeOf } from './knowledge.ts';
import type { Direction, Surface } from './surface.ts';
import { terminalSurface } from './terminal-surface.ts';
import { textSurface } from './text-surface.ts';
import { ThingCommands } from './ThingCommands.tsx';

/** A finger that moves by more pixels is scrolling. */
const tapSlop = 10;

const directions: Readonly<Record<string, Direction>> = { ArrowUp: -1, ArrowDown: 1 };

/** Points at what the mouse, a tap or the keyboard picks outside the picture, and highlights what anything points at. */
export function connectPointer(page: LabPage, marks: readonly CommandMark[], until: AddEventListenerOptions): void {
  page.thingCommands.value = ThingCommands;
  const { pointed } = page.stage;
  const know = knowledgeOf(page);
  const surfaces = [
    terminalSurface(page, marks, know),
    textSurface('transcript', page, marks, know),
    textSurface('text', page, marks, know),
  ];
  /** What was last pointed at from here, and the surface in which the keyboard did so. */
  let own: { readonly thing: Thing; readonly walked?: Surface | undefined } | undefined;
  const point = (entry: Entry | undefined, walked?: Surface): void => {
    const [before, thing] = [pointed.peek(), entry?.thing];
    const isUnchanged = isSameThing(before, thing) && before?.host === thing?.host;
    if (!isUnchanged && (thing || before === own?.thing)) pointed.value = thing;
    own = thing && { thing: pointed.peek()!, walked };
  };
  const surfaceOf = (target: EventTarget | null): Surface | undefined =>
    target instanceof Element ? surfaces.find((surface) => surface.has(target)) : undefined;
  const pointUnder = ({ target, clientX, clientY }: PointerEvent): void =>
    point(surfaceOf(target)?.at(target as Element, clientX, clientY));
  const listen = <Type extends keyof DocumentEventMap>(type: Type, listener: (event: DocumentEventMap[Type]) => void) =>
    document.addEventListener(type, listener, { ...until, capture: true });

  let finger: PointerEvent | undefined;
  listen('pointermove', (event) => {
    if (event.pointerType === 'touch') return;
    // Someone who holds a button is selecting text.
    if (event.buttons === 0) pointUnder(event);
    else point(undefined);
  });
  listen(
    'pointerout',
    ({ pointerType, relatedTarget }) => pointerType === 'touch' || relatedTarget || point(undefined),
  );
  document.addEventListener('wheel', () => point(undefined), { ...until, capture: true, passive: true });
  listen('pointerdown', (event) => (finger = event.pointerType === 'touch' ? event : undefined));
  listen('pointerup', (event) => {
    if (!finger || Math.hypot(event.clientX - finger.clientX, event.clientY - finger.clientY) > tapSlop) return;
    if ((event.target as Element).closest('[data-thing], [popover]')) return;
    // An element of the picture may keep the focus through a tap elsewhere.
    pointed.value = undefined;
    pointUnder(event);
  });

  listen('keydown', (event) => {
    const { key, altKey, ctrlKey, metaKey, shiftKey, isComposing, target } = event;
    if (key === 'Alt') return;
    const isWalking = own?.walked !== undefined && own.thing === pointed.peek();
    const direction = altKey && !ctrlKey && !metaKey && !shiftKey && !isComposing ? directions[key] : undefined;
    const isInField = (target as Element).matches?.('select, #text :is(textarea, input:not([type=radio]))');
    const surface = direction && !isInField ? surfaceOf(target) : undefined;
    if (surface ?? (isWalking && key === 'Escape')) {
      event.preventDefault();
      event.stopPropagation();
    }
    if (!surface) return point(undefined);
    const current = isWalking && own!.walked === surface ? own!.thing : undefined;
    const next = surface.step(direction!, current);
    if (next) point(next, surface);
    const w = pointingWords[page.locale];
    const { name = '', host, thing } = next ?? {};
    const sentence = host === undefined || know()?.isDiscreet ? w.said : w.saidWithHost;
    page.announcer.say(thing ? fill(sentence, { name, kind: w.kinds[thing.kind], host: host ?? '' }) : w.noMore);
  });

  const stopHighlighting = effect(() => {
    const thing = pointed.value;
    if (!thing) return undefined;
    void [page.terminals.active, page.layout.showTranscript.value];
    const ends = untracked(() => surfaces.map((surface) => surface.highlight(thing)));
    return () => ends.forEach((end) => end());
  });
  // After Undo or in another step, the name that was picked is gone.
  const stopForgetting = effect(() => {
    void [page.lab.isReady, page.lesson?.shownStep];
    point(undefined);
  });
  for (const stop of [stopHighlighting, stopForgetting]) until.signal?.addEventListener('abort', stop);
}
