/* `npm start`: builds the site if the build is missing or older than its sources, then serves it as `swarmbox` does.
 */
import { buildSite } from './build/site.mjs';

await buildSite();
await import('../src/bin/swarmbox.ts');
