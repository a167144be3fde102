import type { LabPage } from './lab-page.ts';

/* A page's islands and scripts are bundled apart from each other. They find its lab through the document. */

declare global {
  interface Document {
    labPage?: LabPage;
  }
}

const published = 'swarmbox:lab-page';

export function publishPage(page: LabPage): void {
  document.labPage = page;
  document.dispatchEvent(new Event(published));
}

/** Resolves to the document's lab page as soon as there is one. */
export const currentPage = (): Promise<LabPage> =>
  new Promise((resolve) => {
    if (document.labPage) resolve(document.labPage);
    else document.addEventListener(published, () => resolve(document.labPage!), { once: true });
  });
