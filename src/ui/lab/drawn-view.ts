import { batch, signal } from '@preact/signals';
import type { LabController } from '../../client/controller.ts';
import { HistoryRecorder } from '../../client/history/recorder.ts';
import type { History } from '../../client/history/types.ts';
import type { FromLab, View } from '../../lab/index.ts';
import { mostPanels } from './map/model/hosts.ts';
import { createPalette } from './map/model/services.ts';
import type { RecordedStep } from './recorded-steps.ts';
import { build } from './snapshot.ts';

type Details = Extract<FromLab, { type: 'details' }>;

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
  /** It may be a little ahead of the view. */
  history: History = new HistoryRecorder();
  readonly #view = signal<View | undefined>(undefined);
  readonly #details = signal<Details | undefined>(undefined);
  readonly #isRecorded = signal(false);
  readonly #lab: LabController;
  #latestPalette = this.palette;
  #latestHistory = this.history;
  #latestDetails: Details | undefined;
  #isScheduled = false;

  constructor(lab: LabController) {
    this.#lab = lab;
    lab.eachRun((run) => {
      this.dropRecorded();
      const palette = createPalette();
      // The view of the previous run stays on the page until this one is ready, and so do its colors.
      this.#latestPalette = palette;
      // The view of another build may lack fields that the map needs.
      if (lab.snapshot?.view && lab.snapshot.build === build) {
        this.palette.learn(lab.snapshot.view);
        this.#view.value = lab.snapshot.view;
      }
      const history = (this.#latestHistory = new HistoryRecorder());
      let services: unknown;
      run.on('view', (view) => {
        // Larger labs have no diagrams, and following all their nodes would slow them down.
        if (lab.hosts.length <= mostPanels) history.noteView(view);
        // Services that come and go during a replay count too, so that colors are the same on every visit.
        if (services !== view.swarm?.services || view.otherSwarms) palette.learn(view);
        services = view.swarm?.services;
        this.#drawSoon();
      });
      this.#latestDetails = undefined;
      run.on('message', (message) => {
        if (message.type === 'command') history.noteCommand(message.at, message.text);
        if (message.type !== 'details') return;
        this.#latestDetails = message;
        this.#drawSoon();
      });
      run.on('ready', () => this.drawNow());
    });
  }

  get view(): View | undefined {
    return this.#view.value;
  }

  /** What the lab has sent for the diagram that is shown. It changes together with the view. */
  get details(): Details | undefined {
    return this.#details.value;
  }

  /** Whether the view is a step's recording, which the lab has yet to reach. */
  get isRecorded(): boolean {
    return this.#isRecorded.value;
  }

  /** Draws a recording until the lab's preparation is over. */
  showRecorded({ view, diagram, details, services, history = new HistoryRecorder() }: RecordedStep): void {
    this.palette = createPalette();
    for (const name of services) this.palette.of(name);
    this.palette.learn(view);
    this.history = history;
    this.#draw(view, { type: 'details', diagram, details }, true);
  }

  /** Removes a recording, because the lab is going elsewhere. */
  dropRecorded(): void {
    if (!this.#isRecorded.peek()) return;
    this.palette = createPalette();
    this.#draw(undefined, undefined);
  }

  /** Draws the latest view together with whatever else changes at this moment. */
  drawNow(): void {
    if (!this.#isBehind()) return;
    this.palette = this.#latestPalette;
    this.history = this.#latestHistory;
    this.#draw(this.#lab.run!.view, this.#latestDetails);
  }

  #draw(view: View | undefined, details: Details | undefined, isRecorded = false): void {
    batch(() => {
      this.#view.value = view;
      this.#details.value = details;
      this.#isRecorded.value = isRecorded;
    });
  }

  /** Whether something waits to be drawn. */
  #isBehind(): boolean {
    const { phase, run } = this.#lab;
    const drawn = this.#view.peek();
    const isOnTheWay = phase.is === 'replaying' || (phase.is === 'preparing' && drawn !== undefined);
    return (
      !isOnTheWay && run?.view !== undefined && (run.view !== drawn || this.#latestDetails !== this.#details.peek())
    );
  }

  #drawSoon(): void {
    if (this.#isScheduled || !this.#isBehind()) return;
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
