import type { SiteSource } from '../../ui/render/site.ts';

/** Renders the pages of one site. `src/publish` loads it from the built `entry.ts`, which needs neither Astro nor Vite. */
export interface Renderer {
  /** All that it renders, from the site's root. A path that ends in a slash is a page. */
  paths(): Promise<string[]>;
  render(path: string): Promise<string>;
}

export type CreateRenderer = (source: SiteSource) => Renderer;
