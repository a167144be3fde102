import { useEffect } from 'preact/hooks';
import { useStage } from '../context.tsx';
import type { Stage } from '../diagrams/stage.ts';
import { isSameThing, type Thing } from './model/things.ts';

/**
 * The attributes of an element that stands for a thing: it points at the thing while it has the pointer or the focus, and
 * lights up while anything does.
 *
 * @param whole something that it's a part of, and lights up with
 */
export function pointerFor(pointed: Stage['pointed'], thing: Thing, whole?: Thing) {
  const point = (): void => void (pointed.value = thing);
  const leave = (): void => {
    if (isSameThing(pointed.peek(), thing)) pointed.value = undefined;
  };
  return {
    'data-thing': thing.kind,
    'data-lit': [thing, whole].some((each) => isSameThing(each, pointed.value)) || undefined,
    onPointerEnter: point,
    // A finger leaves as soon as it has tapped. The next tap elsewhere ends its pointing.
    onPointerLeave: ({ pointerType }: PointerEvent) => pointerType !== 'touch' && leave(),
    onFocusIn: point,
    onFocusOut: leave,
  };
}

/** The same for a component that stands for one thing. It stops pointing when it's removed, for which there's no event. */
export function usePointer(thing: Thing | undefined, whole?: Thing): ReturnType<typeof pointerFor> | undefined {
  const { pointed } = useStage();
  const attributes = thing && pointerFor(pointed, thing, whole);
  useEffect(() => attributes?.onFocusOut, [pointed, thing?.kind, thing?.key, thing?.host]);
  return attributes;
}
