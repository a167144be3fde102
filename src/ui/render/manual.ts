/** The folders of `docs/`, in the manual's order, with their titles. */
export const manualSections = {
  start: 'Getting started',
  guides: 'Guides',
  reference: 'Reference',
  'reference/emulator': 'The emulator',
  contributing: 'Contributing',
  'contributing/decisions': 'Decision records',
} as const;

export type ManualSection = keyof typeof manualSections;

/** A Markdown file of `docs/`, as a page of our own site. */
export interface ManualPage {
  /** Its file's name without the extension, which is also its address. */
  readonly name: string;
  readonly section: ManualSection;
  readonly title: string;
  readonly description: string;
  /** Everything after the title. */
  readonly html: string;
}

export interface Manual {
  readonly pages: readonly ManualPage[];
  /** By their paths from the site's root. */
  readonly pictures: ReadonlyMap<string, Uint8Array<ArrayBuffer>>;
}

/** The manual has one language. Its index, `content/pages/docs`, exists in the others too. */
export const manualLanguage = 'en';

export const manualRoot = `/${manualLanguage}/docs/`;

/** The section isn't part of an address, so a page can move to another without breaking links. */
export const manualPath = (name: string): string => `${manualRoot}${name}/`;

/** Whether a path is that of a page of the manual, which has no translations. */
export const isManualPage = (path: string): boolean => path.startsWith(manualRoot) && path !== manualRoot;
