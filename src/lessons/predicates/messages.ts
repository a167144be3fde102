import { nodeMessages } from './messages/nodes.ts';
import { requestMessages } from './messages/requests.ts';
import { resourceMessages } from './messages/resources.ts';
import { serviceMessages } from './messages/services.ts';
import { stepMessages } from './messages/steps.ts';

/**
 * What a check says while it doesn't hold. A message may be the only line that the learner sees, so it names what it's
 * about, and says both how things are and how they should be.
 *
 * Placeholders: S service, P proxy, H host, N network, V volume, secret, config, stack or container, `have` the present
 * value, `want` or `n` the expected one. `unmet` shows strings as code, and `fill` explains pairs such as `이/가`.
 */
export const messages = {
  ...nodeMessages,
  ...serviceMessages,
  ...requestMessages,
  ...resourceMessages,
  ...stepMessages,
};
