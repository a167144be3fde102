import { expect, type Page } from '@playwright/test';
import type { DiagramName } from '../../../src/lab/details/names.ts';
import { rehearsalWords } from '../../../src/features/rehearsal/words/index.ts';
import { learner, minute, now, stageClass } from '../classroom/staged-class.ts';

/** A page in a state that is the same on every visit. */
export interface View {
  readonly path: string;
  /** The step to show. It's replayed from a script, because a page's own way there depends on real time. */
  readonly lab?: readonly [lesson: string, step: string];
  /** An element that appears last. */
  readonly shows: string;
  /** The part to photograph, instead of the window. */
  readonly part?: string;
  readonly isPhone?: true;
  readonly isDark?: true;
  /** Runs before the page is opened. */
  readonly stage?: (page: Page) => Promise<unknown>;
  /** Runs once the page has loaded. */
  readonly act?: (page: Page) => Promise<unknown>;
}

async function showLab(page: Page): Promise<void> {
  await page.locator('nav [value=lab]').click();
}

/** A step of a lesson for each diagram. Most leave out the text, so that rewording it doesn't change the picture. */
const diagrams: Readonly<Record<DiagramName, Omit<View, 'shows'>>> = {
  containers: { path: '/en/containers/', lab: ['containers', 'second'], part: '#upper-pane' },
  swarm: { path: '/ko/nodes/', lab: ['nodes', 'return'], part: '#upper-pane' },
  replicas: { path: '/en/service-modes/', lab: ['service-modes', 'to-zero'] },
  history: { path: '/en/rolling-updates/', lab: ['rolling-updates', 'what-replaces'], part: '#upper-pane' },
  placement: { path: '/en/rebalancing/', lab: ['rebalancing', 'grow-into'], part: '#upper-pane', isDark: true },
  managers: { path: '/ko/quorum/', lab: ['quorum', 'back'], isDark: true },
  networks: { path: '/en/overlay-networks/', lab: ['overlay-networks', 'attachable'], part: '#upper-pane' },
  routes: { path: '/en/front-door/', lab: ['front-door', 'tls'], part: '#upper-pane' },
  data: { path: '/ko/secrets/', lab: ['secrets', 'inside'], isPhone: true, act: showLab },
  images: { path: '/en/delivery/', lab: ['delivery', 'remote'], part: '#upper-pane' },
  stack: { path: '/en/stacks/', lab: ['stacks', 'drift'], part: '#upper-pane' },
  architecture: { path: '/en/voting-app/', lab: ['voting-app', 'vote'], part: '#upper-pane' },
};

export const views: Readonly<Record<string, View>> = {
  ...Object.fromEntries(
    Object.entries(diagrams).map(([name, view]) => [
      `diagram-${name}`,
      { ...view, shows: `html[data-prompt] [data-diagram=${name}]` },
    ]),
  ),
  home: { path: '/en/', shows: 'html[data-prompt] [data-anchor]' },
  'lesson-text': { path: '/ko/service-modes/', shows: 'html[data-prompt]', isPhone: true },
  menu: {
    path: '/en/service-modes/',
    shows: 'dialog[open] [data-group]',
    act: (page) => page.locator('[data-opens=menu]:visible').last().click(),
  },
  'text-page': { path: '/ko/glossary/', shows: 'h1', isDark: true },
  manual: { path: '/en/docs/translating/', shows: 'h1' },
  playground: { path: '/en/lab/', shows: 'html[data-prompt] [data-diagram]' },
  rehearsal: {
    path: '/en/rehearse/',
    shows: 'main button',
    act: (page) => expect(page.getByRole('button', { name: rehearsalWords.en.project.start.example })).toBeVisible(),
  },
  'on-call': { path: '/ko/on-call/', shows: 'a[href^="#incident="]', isPhone: true },
  plan: { path: '/en/teach/half-day/', shows: 'h1' },
  board: {
    path: '/en/board/#calm-otter-47.key',
    shows: 'tbody tr',
    stage: (page) =>
      stageClass(page, {
        rows: [
          learner('Bartholomew Featherstone', { hand: true }),
          learner('Ada', { heldSince: now - 9 * minute }),
          learner('김민수', { seen: now - 5 * minute }),
        ],
      }),
  },
  figure: { path: '/embed/v1/en/health-checks/fast-release/', shows: '[aria-busy=false] svg' },
  'embed-poster': { path: '/embed/v1/ko/rolling-updates/?step=update', shows: '#run', isPhone: true },
  embed: {
    path: '/embed/v1/en/service-modes/?step=scale-up',
    shows: '[data-diagram]',
    act: (page) => page.locator('#run').click(),
  },
};
