import { effect } from '@preact/signals';
import { followAdvice } from '../../state/advice.ts';
import { startAnnouncements } from '../../state/announce.ts';
import { latestView, replaying, whenChanged, whenCreated, whenScripted } from '../../state/connection.ts';
import { findEarlier } from '../../state/earlier-labs.ts';
import { markUnseen } from '../../state/layout.ts';
import { watchSilence } from '../../state/responsiveness.ts';
import { isByLearner } from '../../state/script.ts';
import { followActivity } from '../../state/skipping.ts';
import { activeHost, showFirstTerminal, showTerminal, terminalsHeld } from '../../state/terminals.ts';
import { followRequestPaths } from '../../state/request-trace.ts';
import { followCommands } from '../../state/transcript.ts';
import { keepFocus } from './keep-focus.ts';
import { startShortcuts } from './shortcuts.ts';

let started = false;

/** If the step begins with the shown host switched off, shows the first host that is on. */
function showAnsweringHost(): void {
  const hosts = latestView()?.hosts ?? {};
  const on = Object.values(hosts).find(({ powered }) => powered);
  if (on && hosts[activeHost.peek()]?.powered === false) showTerminal(on.name);
}

/** Starts all parts that listen to the page's lab. Returns false if they have been started before. */
export function startLab(): boolean {
  if (started) return false;
  started = true;
  showFirstTerminal();
  followCommands();
  followAdvice();
  startAnnouncements();
  followActivity();
  followRequestPaths();
  watchSilence();
  startShortcuts();
  keepFocus(document.querySelector('.lab')!);
  effect(() => {
    if (!terminalsHeld.value && !replaying.value) showAnsweringHost();
  });
  whenCreated(() => void findEarlier());
  const stop = whenScripted((line) => {
    if (!isByLearner(line)) return;
    stop();
    // A lab is saved also without its picture.
    import('../../state/last-picture.ts').catch(() => undefined);
  });
  let swarm: unknown;
  whenChanged((now) => {
    if (swarm !== undefined && swarm !== now.swarm) markUnseen('map');
    swarm = now.swarm;
  });
  return true;
}
