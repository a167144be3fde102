/* Astro's command line, without its telemetry and update check: node scripts/build/astro.mjs dev|build|check|preview */

process.env.ASTRO_TELEMETRY_DISABLED = '1';
process.env.ASTRO_DISABLE_UPDATE_CHECK = 'true';
await import('../../node_modules/astro/bin/astro.mjs');
