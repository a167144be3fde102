import type { Plugin } from 'vite';

/**
 * Marks the modules of `src/lessons` as free of side effects. A lesson imports its checks from their index, so
 * otherwise its scripts would also have what it does not use, such as the advice on mistakes.
 */
export const onlyWhatIsUsed = (): Plugin => ({
  name: 'swarmbox:only-what-is-used',
  transform: {
    filter: { id: /\/src\/(?:lessons|i18n)\/[^?]*\.ts$/ },
    handler: (code) => ({ code, map: null, moduleSideEffects: false }),
  },
});
