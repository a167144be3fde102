import { isComposing } from '../controls/composing.ts';
import { fill } from '../words/index.ts';
import { goToStep } from '../lesson/steps/go-to-step.ts';
import { createSearch, type SearchResult, type SearchEntry } from './search.ts';

/* The search for lessons and steps. */

/** The search function, and the address that the addresses of entries are relative to. */
interface Search {
  readonly find: (query: string) => SearchResult[];
  readonly root: URL;
}

async function load({ dataset }: HTMLElement): Promise<Search> {
  const index = new URL(dataset['index']!, document.baseURI);
  const answer = await fetch(index);
  if (!answer.ok) throw new Error(`${answer.status} ${index.href}`);
  return { find: createSearch((await answer.json()) as SearchEntry[]), root: new URL('../', index) };
}

/** Lists the results while the learner types. */
export function startSearch(): void {
  const dialog = document.querySelector<HTMLDialogElement>('#search')!;
  const field = dialog.querySelector('input')!;
  const status = dialog.querySelector('p')!;
  const list = dialog.querySelector('ol')!;
  const { found, nothing, failed } = dialog.dataset;
  /** These are typed as sounds first, which match nothing until the learner has picked their characters. */
  const isTypedAsSounds = /^(?:ja|zh)\b/.test(document.documentElement.lang);
  let loaded: Promise<Search> | undefined;

  const show = async (isUnfinished = false): Promise<void> => {
    try {
      const { find, root } = await (loaded ??= load(dialog));
      const places = find(field.value);
      if (isUnfinished && places.length === 0) return;
      list.replaceChildren(...places.map((entry) => draw(entry, root)));
      if (field.value.trim() === '') status.textContent = '';
      else status.textContent = places.length > 0 ? fill(found!, { n: places.length }) : nothing!;
    } catch {
      loaded = undefined;
      status.textContent = failed!;
    }
  };
  dialog.addEventListener('click', (event) => {
    const link = (event.target as Element).closest('a');
    if (link?.pathname !== location.pathname || link.hash === '') return;
    event.preventDefault();
    goToStep(link.hash.slice(1));
  });
  dialog.addEventListener('keydown', (event) => {
    if (isComposing(event)) return;
    const links = [...list.querySelectorAll('a')];
    const at = links.indexOf(document.activeElement as HTMLAnchorElement);
    const next = { ArrowDown: links[at + 1], ArrowUp: at > 0 ? links[at - 1] : field }[event.key];
    // By default, the first Escape in a search field only empties it.
    if (event.key === 'Escape') dialog.close();
    else if (next) next.focus();
    else return;
    event.preventDefault();
  });
  dialog.querySelector('form')!.addEventListener('submit', (event) => {
    event.preventDefault();
    list.querySelector('a')?.click();
  });
  field.addEventListener('input', (event) => void show(isTypedAsSounds && event.isComposing));
  field.addEventListener('compositionend', () => void show());
  dialog.addEventListener('shown', () => {
    field.select();
    void show();
  });
  if (dialog.open) void show();
}

function draw({ entry, excerpt }: SearchResult, root: URL): HTMLLIElement {
  const link = document.createElement('a');
  const title = document.createElement('b');
  const text = document.createElement('span');
  link.href = new URL(entry.url, root).href;
  title.textContent = [entry.of, entry.title].filter(Boolean).join(' · ');
  for (const [i, part] of excerpt.entries()) {
    const mark = document.createElement('mark');
    mark.textContent = part;
    text.append(i % 2 === 0 ? part : mark);
  }
  title.dir = text.dir = 'auto';
  link.append(title, text);
  const item = document.createElement('li');
  item.append(link);
  return item;
}
