import { hostNamesOf } from '../../lessons/formats/exercise/hosts.ts';
import { fill } from '../../i18n/text.ts';
import type { FramePage } from '../../ui/embedded/frame-page.ts';
import * as frameCss from '../../ui/embedded/frame.module.css';
import * as hostCss from '../../ui/lab/map/host.module.css';

/*
 * The script of frames without a lesson, loaded before frame.ts, which uses it as `swarmboxExercise`: reads the exercise
 * in an address, and shows exercises on the poster.
 */

export { exerciseIn } from '../../sharing/exercise-address.ts';

const find = (selector: string): HTMLElement => document.querySelector(selector)!;

/**
 * Shows the title, hosts, steps and duration of an exercise on the poster. The code that checks it and names its mistakes
 * is loaded with the lab.
 *
 * @returns the IDs of its steps
 */
export function showExercise(source: string, page: FramePage): string[] {
  const [locale, w] = [page.locale, page.facts!];
  let given: Readonly<Record<string, unknown>> | null = null;
  try {
    given = JSON.parse(source.replace(/^\ufeff/, '')) as Readonly<Record<string, unknown>> | null;
  } catch {
    // Pressing the button reports the mistake, with its position.
  }
  const own = given?.['title'] as string | Record<string, string> | null | undefined;
  const title = own && typeof own === 'object' ? (own[locale] ?? own['en'] ?? own['ko']) : own;
  if (typeof title === 'string')
    for (const place of ['title', '#title', '#poster h1']) find(place).textContent = title.slice(0, 200);
  const names = hostNamesOf(given ?? {});
  const hosts = find(`#poster .${hostCss.hosts}`);
  const [first, second = first] = hosts.children;
  hosts.parentElement!.style.setProperty('--n', String(names.length));
  hosts.replaceChildren(
    ...names.map((name, i) => {
      const host = (i === 0 ? first : second)!.cloneNode(true) as HTMLElement;
      const heading = host.querySelector('h3')!;
      host.ariaLabel = heading.ariaLabel = heading.textContent = name;
      return host;
    }),
  );
  find(`.${frameCss.paper}`).textContent = Array.isArray(given?.['run']) ? given['run'].join('\n') : '';
  const steps = Array.isArray(given?.['steps']) ? (given['steps'] as ({ id?: string } | null)[]) : [];
  const minutes = given?.['minutes'];
  const facts = [
    fill(w.hosts, { n: names.length }),
    steps.length > 0 && fill(w.steps, { n: steps.length }),
    typeof minutes === 'number' && fill(w.minutes, { n: minutes }),
  ];
  find('#facts').textContent = facts.filter(Boolean).join(' · ');
  return steps.length > 0 ? steps.map((step, i) => step?.id ?? `step-${i + 1}`) : ['lab'];
}
