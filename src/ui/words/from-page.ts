import { messagesId, type Locale, type Messages } from './index.ts';

let parsed: Messages | undefined;
const read = (): Messages => (parsed ??= JSON.parse(document.getElementById(messagesId)!.textContent) as Messages);

/**
 * Takes the place of `sections/common.ts` in the built site's scripts (plugin.ts). A page carries this section in its own
 * language, which is the only one that its scripts ask for.
 */
export const commonWords = {
  get en() {
    return read();
  },
  get ko() {
    return read();
  },
} satisfies Record<Locale, Messages>;
