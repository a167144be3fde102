import { useEffect } from 'preact/hooks';
import { useStage } from '../context.tsx';
import { isSameThing, type Thing } from './model/things.ts';

/**
 * The attributes of an element that stands for a thing: it points at the thing while it has the pointer or the focus, and
 * lights up while anything does.
 *
 * @param whole something that it's a part of, and lights up with
 */
export function usePointer(thing: Thing | undefined, whole?: Thing) {
  const { pointed } = useStage();
  const { kind, key, host } = thing ?? {};
  const point = (): void => void (pointed.value = thing);
  const leave = (): void => {
    if (isSameThing(pointed.peek(), thing)) pointed.value = undefined;
  };
  // An element that is removed gets no event for leaving it.
  useEffect(() => leave, [pointed, kind, key, host]);
  return (
    thing && {
      'data-thing': kind,
      'data-lit': [thing, whole].some((each) => isSameThing(each, pointed.value)) || undefined,
      onPointerEnter: point,
      onPointerLeave: leave,
      onFocusIn: point,
      onFocusOut: leave,
    }
  );
}
