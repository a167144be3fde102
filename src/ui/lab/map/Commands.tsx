import type { JSX } from 'preact';
import { useLiveLab } from '../context.tsx';
import type { Thing } from './model/things.ts';

/** The commands that a thing's popover offers. A recording has none. */
export function Commands({ thing }: { thing: Thing }): JSX.Element | null {
  const Offered = useLiveLab()?.thingCommands.value;
  return Offered ? <Offered thing={thing} /> : null;
}
