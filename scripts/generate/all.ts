/* `npm run generate`: updates the committed files that are made from the source. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

// The index comes last, because it reads the pages.
for (const script of [
  'image-table',
  'product-words',
  'schemas',
  'checks-doc',
  'lessons-doc',
  'emulated-doc',
  'embeddable-doc',
  'docs-index',
])
  execFileSync(process.execPath, [join(import.meta.dirname, `${script}.ts`)], { stdio: 'inherit' });
