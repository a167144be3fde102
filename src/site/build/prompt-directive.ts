import type { ClientDirective } from 'astro';
import { currentPage } from '../../ui/lab/current-page.ts';

/** Resolves when the page no longer has the class `starting`, or is only waiting for this component: see Head.astro. */
function started(drawsPicture: boolean): Promise<void> {
  const root = document.documentElement;
  return new Promise((resolve) => {
    const check = (): void => {
      if (root.classList.contains('starting') && !(drawsPicture && root.classList.contains('picturing'))) return;
      observer.disconnect();
      resolve();
    };
    const observer = new MutationObserver(check);
    observer.observe(root, { attributeFilter: ['class'] });
    check();
  });
}

/** In the browser: loads a component after the prompt, and hydrates it once the page has its lab. */
const afterPrompt: ClientDirective = (load, { value }) => {
  void started(value === 'or for a picture').then(async () => {
    const [hydrate] = await Promise.all([load(), currentPage()]);
    await hydrate();
  });
};

export default afterPrompt;
