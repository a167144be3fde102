/* Astro's command line, without its telemetry: node scripts/build/astro.mjs dev|build|check|preview */
import '../setup/node-version.mjs';

process.env.ASTRO_TELEMETRY_DISABLED = '1';
await import('../../node_modules/astro/bin/astro.mjs');
