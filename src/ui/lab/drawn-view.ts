import { signal } from '@preact/signals';
import type { LabController } from '../../client/controller.ts';
import type { View } from '../../lab/index.ts';
import { createPalette } from './map/model/services.ts';
import { build } from './snapshot.ts';

/** Milliseconds that fit into a frame. */
const quickFrame = 12;

/**
 * How long the page rests after a frame, in milliseconds. With a large swarm it would otherwise do nothing but draw. On a
 * busy computer every frame is slow, so long ones get less rest, or the map would miss a whole update.
 */
const restAfter = (took: number): number => (took < quickFrame ? 0 : Math.min(8 * took, Math.max(300, took)));

/** The view that the page draws. It changes at most once a frame, and not during a replay or a step's setup. */
export class DrawnView {
  /** The colours of the services. */
  palette = createPalette();
  readonly #view = signal<View | undefined>(undefined);
  readonly #lab: LabController;
  #isScheduled = false;

  constructor(lab: LabController) {
    this.#lab = lab;
    lab.eachRun((run) => {
      this.palette = createPalette();
      // The view of another build may lack fields that the map needs.
      if (lab.snapshot?.view && lab.snapshot.build === build) this.#view.value = lab.snapshot.view;
      run.on('view', () => this.#drawSoon());
      run.on('ready', () => this.drawNow());
    });
  }

  get view(): View | undefined {
    return this.#view.value;
  }

  /** Draws the latest view together with whatever else changes at this moment. */
  drawNow(): void {
    this.#view.value = this.#next() ?? this.#view.peek();
  }

  /** The view that waits to be drawn, if there is one. */
  #next(): View | undefined {
    const { phase, run } = this.#lab;
    const drawn = this.#view.peek();
    const isOnTheWay = phase.is === 'replaying' || (phase.is === 'preparing' && drawn !== undefined);
    return isOnTheWay || run?.view === drawn ? undefined : run?.view;
  }

  #drawSoon(): void {
    if (this.#isScheduled || !this.#next()) return;
    this.#isScheduled = true;
    requestAnimationFrame((began) => {
      this.drawNow();
      // This runs once the frame is on the screen.
      setTimeout(() => {
        const rest = restAfter(performance.now() - began);
        setTimeout(() => {
          this.#isScheduled = false;
          this.#drawSoon();
        }, rest);
      });
    });
  }
}
