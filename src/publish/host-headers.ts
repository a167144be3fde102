import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Both hosts have browsers revalidate all other files. */
const rules = `# For Cloudflare Pages and Netlify. If the site is in a subfolder, move this file to the root and adjust its paths.
/*
  X-Content-Type-Options: nosniff
  Referrer-Policy: strict-origin-when-cross-origin

/_astro/*
  Cache-Control: public, max-age=31536000, immutable
`;

/** Writes a site's `_headers`, unless it has one. From then on, the file is the author's. */
export function addHostHeaders(folder: string): void {
  const file = join(folder, '_headers');
  if (!existsSync(file)) writeFileSync(file, rules);
}
