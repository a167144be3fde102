import type { Lesson } from '../lessons/model/schema.ts';
import type { Edition } from '../ui/render/edition.ts';
import type { Site } from '../ui/render/site.ts';
import type { Locale } from '../ui/words/index.ts';

declare global {
  namespace App {
    /** What a page and its components share while it is rendered. */
    interface Locals {
      site: Site;
      /** The course in the page's language, and the language of the interface: see middleware.ts. */
      course: Edition;
      locale: Locale;
      /** Absent on pages without a lesson. */
      lesson: Lesson | undefined;
      /** Takes an error that a page throws. Without it, Astro shows the error. */
      onError?: (error: unknown) => void;
    }
  }
}

declare module 'astro' {
  interface AstroClientDirectives {
    /**
     * Hydrates a component after the terminal's prompt: see build/after-prompt.ts. The one that draws a recorded step
     * comes before the others if the page begins with one.
     */
    'client:prompt'?: boolean | 'or for a picture';
  }
}
