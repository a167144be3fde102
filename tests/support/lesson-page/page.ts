import { Worker } from 'node:worker_threads';
import { effect } from '@preact/signals-core';
import { expect, onTestFinished, vi } from 'vitest';
import { LabController } from '../../../src/client/controller.ts';
import { LessonRunner, type FirstStep } from '../../../src/client/lesson-runner.ts';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import { ProgressStore } from '../../../src/client/storage/progress-store.ts';
import type { EarlierLab } from '../../../src/client/storage/saved-lab.ts';
import { Terminals } from '../../../src/client/terminals.ts';
import { Timeline } from '../../../src/client/timeline.ts';
import type { FromLab, LabPort, View } from '../../../src/lab/index.ts';
import type { Lesson } from '../../../src/lessons/index.ts';
import { headerFor } from '../../../src/lessons/model/starts.ts';
import type { Screen } from '../../../src/ui/lab/terminal/screen/screen.ts';
import { restoreTests, takeSnapshot } from '../../../src/ui/lab/snapshot.ts';
import { textScreen } from './screen.ts';

/* A lesson's page without a browser: the objects of src/client, with storage in memory and the emulator in a thread. */

let thread: Worker | undefined;

/** Connects to an emulator. All pages share one thread, because loading the emulator is slow. */
export function connect(): LabPort {
  thread ??= new Worker(new URL('lab-worker.ts', import.meta.url));
  const { port1, port2 } = new MessageChannel();
  thread.postMessage(port2, [port2 as never]);
  const listeners = new Set<(message: FromLab) => void>();
  port1.onmessage = ({ data }) => listeners.forEach((listener) => listener(data as FromLab));
  return {
    post: (message) => port1.postMessage(message),
    listen: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    close: () => port1.close(),
  };
}

export async function stopEmulator(): Promise<void> {
  await thread?.terminate();
  thread = undefined;
}

/** Waits until the assertions pass. */
export const eventually = (assertions: () => void): Promise<void> =>
  vi.waitFor(assertions, { timeout: 120_000, interval: 5 });

/** Chooses the first step in the same way as the script in LessonPage.astro. */
function firstStep(lesson: Lesson, progress: ProgressStore, link: string | undefined): FirstStep {
  if (link !== undefined) return { id: link, from: 'link' };
  const { steps, at } = progress.read(lesson);
  if (at !== undefined) return { id: at, from: 'progress' };
  const open = lesson.steps.find(({ id }) => (steps[id] ?? 'begun') === 'begun') ?? lesson.steps.at(-1)!;
  return { id: open.id, from: 'default' };
}

/** Constructing a page opens it. It is closed at the end of the test. */
export class Page {
  readonly store: LabStore;
  readonly lab: LabController;
  readonly terminals: Terminals<Screen>;
  readonly timeline: Timeline;
  readonly runner: LessonRunner;
  /** The first host. */
  readonly host: string;
  readonly #link: string | undefined;

  /** @param link the step in the page's address */
  constructor(lesson: Lesson, link?: string, store = new LabStore(new MemoryBackend())) {
    const lab = (this.lab = new LabController({ header: headerFor(lesson), name: lesson.id, connect, store }));
    const terminals = (this.terminals = new Terminals<Screen>(lab));
    const progress = new ProgressStore(store.values);
    this.timeline = new Timeline(lab);
    const runner = (this.runner = new LessonRunner(
      lab,
      lesson,
      progress,
      firstStep(lesson, progress, link),
      this.timeline,
    ));
    this.store = store;
    this.host = terminals.active;
    this.#link = link;
    effect(() => {
      for (const host of terminals.opened) if (!terminals.screenOf(host)) terminals.attach(host, textScreen());
    });
    restoreTests(lab, runner.drills);
    void lab.open({
      accepts: (saved) => runner.accepts(saved),
      setUp: (view) => runner.setUp(view),
      snapshot: () => takeSnapshot(terminals, lab.run?.view, runner.drills),
    });
    onTestFinished(() => lab.close());
  }

  get view(): View {
    return this.lab.run!.view!;
  }

  /** The output of a host's terminal. */
  printed(host = this.host): string {
    return this.terminals.screenOf(host)?.lastRows(Infinity) ?? '';
  }

  /** Waits until the lab is at a step, and takes input. */
  reaches(step: string): Promise<void> {
    return eventually(() => {
      // A preparation can take seconds, and a failing `expect` is too costly to repeat for so long.
      const [at, phase] = [this.runner.labStep, this.lab.phase];
      if (at !== step || phase.is !== 'live') throw new Error(`${JSON.stringify(phase)} at ${at}, not live at ${step}`);
    });
  }

  /** Types a command and waits for its output. */
  types(command: string, prints: string, host = this.host): Promise<void> {
    this.terminals.runCommand(host, command);
    return eventually(() => expect(this.printed(host)).toContain(prints));
  }

  /** The earlier labs, once everything is stored. */
  async earlierLabs(): Promise<EarlierLab[]> {
    await this.lab.save();
    return this.timeline.earlierLabs;
  }

  async leave(): Promise<void> {
    this.lab.close();
    await this.lab.autosave.flushed();
  }

  /** Leaves the page, and opens it again. A link stays in the address until another step is shown. */
  async reload(): Promise<Page> {
    await this.leave();
    const { lesson, shownStep } = this.runner;
    return new Page(lesson, shownStep === this.#link ? shownStep : undefined, this.store);
  }
}
