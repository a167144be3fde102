import { string } from '../../../../validation/schemas.ts';
import type { Credentials } from '../../model/protocol.ts';
import type { Classes } from '../classes.ts';
import { Refused } from '../refused.ts';
import { learner } from '../requests.ts';
import { route, type Routes } from '../route.ts';
import { newSecret } from '../secrets.ts';
import { spendNonce } from './launch.ts';
import { ToolKey } from './tool-key.ts';

/* A ticket stands for a key in an address. It works once, so what stays in the browser's history opens nothing. */

/** The seconds within which a page has to load and redeem its ticket. */
const ticketTime = 120;

export const issueTicket = (key: ToolKey, credentials: Credentials): Promise<string> =>
  key.seal('ticket', { credentials, nonce: newSecret() }, ticketTime);

export function ticketRoutes(classes: Classes): Routes {
  const { database, now } = classes;
  const key = new ToolKey(database, now);
  return {
    /** For a learner who moves from an LMS's frame to a window, which may have other storage. */
    ticket: route(learner, async ({ token }) => {
      await classes.whoIs(token);
      return { ticket: await issueTicket(key, { token }) };
    }),
    redeem: route({ ticket: string(2_000) }, async ({ ticket }) => {
      const sealed = await key.unseal<{ credentials: Credentials; nonce: string }>('ticket', ticket);
      if (!sealed || !(await spendNonce(database, sealed.nonce, now()))) throw new Refused('ticket used');
      return sealed.credentials;
    }),
  };
}
