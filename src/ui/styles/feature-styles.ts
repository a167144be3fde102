/*
 * Adds each feature's `ui/index.css` to the site's style sheet. A feature's components can't import these themselves,
 * because the build drops the styles of components that only an MDX page imports.
 */
import.meta.glob('../../features/*/ui/index.css', { eager: true });
