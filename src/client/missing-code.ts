import { computed, effect, untracked } from '@preact/signals-core';
import type { FromLab } from '../lab/index.ts';
import type { LabController } from './controller.ts';

/** Milliseconds between two reports about a lab that stands still. */
const reportEvery = 5000;

/** An empty answer doesn't say why it's empty, and a failed import is one of the reasons. */
const mayLackCode = (message: FromLab): boolean =>
  message.type === 'download.failed' ||
  (message.type === 'probe.done' && !message.results) ||
  (message.type === 'explain.done' && !message.chain) ||
  (message.type === 'experiment.done' && !message.experiments) ||
  (message.type === 'still' && !message.still);

/** Calls back whenever the emulator may have failed to fetch its code, and repeatedly while that stops the lab. */
export function whenCodeIsMissing(lab: LabController, report: () => void): void {
  lab.eachRun((run) => run.on('message', (message) => mayLackCode(message) && report()));
  const isStopped = computed(() => {
    const { phase } = lab;
    if (phase.is === 'failed') return phase.failure.kind === 'not-loaded';
    return phase.is !== 'closed' && lab.download.value === 'failing';
  });
  effect(() => {
    if (!isStopped.value) return undefined;
    untracked(report);
    const timer = setInterval(report, reportEvery);
    return () => clearInterval(timer);
  });
}
