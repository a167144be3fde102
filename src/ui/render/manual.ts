/** A Markdown file of `docs/`, as a page of our own site. */
export interface ManualPage {
  readonly title: string;
  readonly description: string;
  /** Everything after the title. */
  readonly html: string;
}

/** The documentation for authors, teachers and hosts. */
export interface Manual {
  /** By their names: `hosting` for `docs/guides/hosting.md`. */
  readonly pages: ReadonlyMap<string, ManualPage>;
  /** By their paths from the site's root. */
  readonly pictures: ReadonlyMap<string, Uint8Array<ArrayBuffer>>;
}

/** The files of `docs/` that are for users. The others are for contributors, and stay off the site. */
export const manualNames = [
  ...['courses', 'markdown-lessons', 'lessons', 'checks', 'other-formats'],
  ...['embedding', 'exercises', 'embedding-api', 'embedding-generators'],
  ...['runnable-docs', 'testing-docs'],
  ...['classroom', 'class-term', 'class-server', 'hosting', 'sharing'],
  ...['on-call', 'playground', 'library', 'rehearsal', 'twin'],
  ...['faults', 'registries', 'proxies', 'monitoring'],
];

/** The manual has one language. Its index, `content/pages/docs`, exists in the others too. */
export const manualLanguage = 'en';

export const manualRoot = `/${manualLanguage}/docs/`;

export const manualPath = (name: string): string => `${manualRoot}${name}/`;

/** Whether a path is that of a page of the manual, which has no translations. */
export const isManualPage = (path: string): boolean => path.startsWith(manualRoot) && path !== manualRoot;
