import { signal } from '@preact/signals';
import type { ComponentChild } from 'preact';
import type { LabRun } from '../../client/run.ts';
import { followInPage } from '../embedded/growing.ts';
import * as tabsCss from '../controls/tabs.module.css';
import * as terminalCss from './terminal/terminal.module.css';
import * as css from './work.module.css';

/** A phone shows one of them at a time. */
export type PhoneView = 'text' | 'lab';

/** The halves of a lab: the pane with the map and its siblings, and the terminal. */
export type LabHalf = 'map' | 'terminal';

/** The pane above the terminal. */
export type UpperView = 'map' | 'browser' | 'editor';

/** The name of a preference, and of the class that LessonPage.astro gives the document before anything is drawn. */
export const allControls = 'all-controls';

/** Which parts of a lab's page are shown, and how. */
export class Layout {
  readonly upperView = signal<UpperView>('map');
  readonly phoneView = signal<PhoneView>('text');
  /** The views that changed while another one was shown. */
  readonly unseen = signal<ReadonlySet<PhoneView>>(new Set());
  /** Whether the learner has been to the lesson's ending. */
  readonly isEndingSeen = signal(false);
  /** The half that takes the other one's room too. In a large window, only the editor can. */
  readonly expanded = signal<LabHalf | undefined>(undefined);
  /** The steps whose closing question has been in sight. */
  readonly seenQuestions = signal<readonly string[]>([]);
  /** The font size of the terminals, in pixels. A wide window keeps its number of columns. */
  readonly fontSize = signal(Math.max(12, Math.min(17, Math.floor((globalThis.innerWidth || 0) / 135))));
  readonly wrapLines = signal(false);
  readonly showAllControls = signal(globalThis.document?.documentElement?.classList.contains(allControls) ?? false);
  readonly showTable = signal(false);
  readonly showTranscript = signal(false);
  readonly showShortcuts = signal(false);
  /** A dialog that a button in the time bar's menu has opened. The bar shows it, because the menu closes. */
  readonly dialog = signal<ComponentChild>(undefined);

  /** Takes the place of the map while it's closed. Screen readers then aren't told what the map would show either. */
  readonly mapCover = signal<ComponentChild>(undefined);

  /** Shows a view, or the lab with a certain half in sight. */
  showView(place: PhoneView | LabHalf): void {
    const view = place === 'text' ? 'text' : 'lab';
    this.phoneView.value = view;
    if (place === 'map' || place === 'terminal') this.unfold(place);
    document.documentElement.dataset['view'] = view;
    this.setUnseen(view, false);
  }

  /** Gives a half its room back, if the other one has taken it. */
  unfold(half: LabHalf): void {
    if (this.expanded.peek() !== half) this.expanded.value = undefined;
  }

  toggleExpanded(half: LabHalf): void {
    this.expanded.value = this.expanded.peek() === half ? undefined : half;
  }

  setUnseen(view: PhoneView, isUnseen: boolean): void {
    const views = this.unseen.peek();
    if (views.has(view) === isUnseen) return;
    this.unseen.value = new Set(isUnseen ? [...views, view] : [...views].filter((each) => each !== view));
  }

  /** Shows one of the upper panes, also where a small window has no room for it beside the text. */
  showPane(pane: UpperView): void {
    this.upperView.value = pane;
    const element = document.getElementById('upper-pane');
    const isShown = element?.checkVisibility({ visibilityProperty: true }) === true;
    if (isShown) followInPage(element);
    // Below a tablet's text, only a diagram has enough room.
    if (!isShown || pane !== 'map') this.showView('map');
  }

  /** Shows the terminal if it is hidden, as on a phone. Tablets show it below the text, and desktops beside it. */
  revealTerminal(): void {
    const glass = document.querySelector(`.${terminalCss.screen}:not([hidden]) .${terminalCss.glass}`);
    if (!glass?.clientHeight) return this.showView('terminal');
    const terminal = glass.closest(`.${css.lower}`)!;
    followInPage(terminal);
    // If the window is too short for the whole lab, the command and the terminal come before the diagram.
    followInPage(terminal.querySelector(`.${tabsCss.tabs}`)!);
  }

  /** Puts a dot on the lab's tab when the swarm changes while the text is shown. */
  watchMap(run: LabRun): void {
    let before: unknown;
    run.on('view', ({ swarm }) => {
      const isUnseen =
        before !== undefined && before !== swarm && this.phoneView.value === 'text' && !this.mapCover.peek();
      if (isUnseen) this.setUnseen('lab', true);
      before = swarm;
    });
  }
}
