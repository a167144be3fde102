/* `node scripts/build/site.mjs [--force]`: builds our site into dist/. Without the flag, only if it's out of date. */
import { enableCompileCache } from 'node:module';

/** Ends the program with a message if the build fails. */
export async function buildSite({ force = false } = {}) {
  // With any other value in the user's environment, the pages would be those for development.
  process.env.NODE_ENV = 'production';
  process.env.NODE_COMPILE_CACHE ??= 'node_modules/.cache/node';
  enableCompileCache();
  // An old Node must get to the message about its version before it meets TypeScript.
  const { runStages } = await import('./stages.ts');
  await runStages(force);
}

if (import.meta.main) await buildSite({ force: process.argv.includes('--force') });
