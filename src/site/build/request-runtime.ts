import { basename } from 'node:path';
import { RUNTIME_MODULE_ID } from 'rolldown';
import type { Plugin } from 'vite';

/**
 * Has a worker request the bundler's runtime, a separate file of a few lines, as soon as it starts. A worker can't preload,
 * so it would otherwise wait for the emulator to arrive first, and the prompt would take another round trip.
 */
export const requestRuntime = (): Plugin => ({
  name: 'swarmbox:request-runtime',
  renderChunk(code, { isEntry }, _, { chunks }) {
    const runtime = Object.values(chunks).find((each) => !each.isEntry && each.moduleIds.includes(RUNTIME_MODULE_ID));
    // If it's missing, the emulator's import reports that.
    return isEntry && runtime ? `${code}\nimport("./${basename(runtime.fileName)}").catch(() => {});` : null;
  },
});
