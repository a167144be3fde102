import { pageAddress } from '../../../../ui/layout/site-root.ts';
import type { Membership } from './membership.ts';
import { people, type Person } from './people.ts';

export const personWith = ({ token }: Membership): Person | undefined =>
  people().find(({ member }) => member?.token === token);

/** Shows the page for joining, which is the way back in for whoever has left, and the way in for the next person. */
export function backToJoining(code: string): void {
  const address = pageAddress(`join/#${code}`);
  if (!location.href.startsWith(pageAddress('join/'))) return location.replace(address);
  history.replaceState(null, '', address);
  location.reload();
}
