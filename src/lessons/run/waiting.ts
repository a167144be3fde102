import type { Text } from '../../i18n/text.ts';

/** Offers to skip the time for which the swarm needs no input. */
export const waitingMessage: Text = {
  ko: '이제 기다리기만 하면 돼요.',
  en: "All that's left is to wait.",
};
