/* `npm pack`: makes what the package holds, dist/ and lib/. */
import { buildSite } from './site.mjs';

// Print to standard error: `npm pack --json` writes its result to standard output.
process.stdout.write = process.stderr.write.bind(process.stderr);
await buildSite();
await import('./compile.ts');
