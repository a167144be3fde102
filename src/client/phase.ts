/** Microseconds since the Unix epoch, on the lab's clock. */
export type Micros = number;

/** Why a lab cannot continue. */
export type Failure =
  | { readonly kind: 'crash'; readonly message: string }
  /** The emulator's code could not be fetched. */
  | { readonly kind: 'not-loaded' }
  /** The lab wasn't replayed, because the page died the last time that it was. */
  | { readonly kind: 'page-died' }
  /** A command or a condition of the preparation never ends. */
  | { readonly kind: 'endless-setup' };

/** What a lab is doing. docs/contributing/lab.md describes the phases. */
export type Phase =
  /** Storage is being searched for a saved lab. */
  | { readonly is: 'opening' }
  /** The page runs commands of its own, to set up a new lab or the next step. */
  | { readonly is: 'preparing' }
  /** A script is replayed up to `until`. With an `end`, the script continues beyond that moment. */
  | { readonly is: 'replaying'; readonly until: Micros; readonly end: Micros | undefined }
  /** The lab takes the learner's input. */
  | { readonly is: 'live' }
  /** The lab shows an earlier moment of a script that lasts until `end`. */
  | { readonly is: 'past'; readonly end: Micros }
  | { readonly is: 'failed'; readonly failure: Failure }
  | { readonly is: 'closed' };

export type PhaseEvent =
  | { readonly type: 'prepare' }
  | { readonly type: 'prepared' }
  | { readonly type: 'replay'; readonly until: Micros; readonly end: Micros | undefined }
  /** The lab's clock has advanced. `hasPlayedAll`: no line of the replayed script is left. */
  | { readonly type: 'tick'; readonly now: Micros; readonly hasPlayedAll: boolean }
  /** The learner continues from an earlier moment. */
  | { readonly type: 'branch' }
  | { readonly type: 'fail'; readonly failure: Failure }
  | { readonly type: 'close' };

/** The phase after an event. Returns the same object if the event changes nothing. */
export function nextPhase(phase: Phase, event: PhaseEvent): Phase {
  if (phase.is === 'closed') return phase;
  switch (event.type) {
    case 'prepare':
      return { is: 'preparing' };
    case 'prepared':
      return phase.is === 'preparing' ? { is: 'live' } : phase;
    case 'replay':
      return { is: 'replaying', until: event.until, end: event.end };
    case 'tick':
      if (phase.is === 'replaying' && event.now >= phase.until)
        return phase.end === undefined ? { is: 'live' } : { is: 'past', end: phase.end };
      return phase.is === 'past' && event.now >= phase.end && event.hasPlayedAll ? { is: 'live' } : phase;
    case 'branch':
      return phase.is === 'past' ? { is: 'live' } : phase;
    case 'fail':
      return phase.is === 'failed' ? phase : { is: 'failed', failure: event.failure };
    case 'close':
      return { is: 'closed' };
  }
}

/** Whether the lab has arrived where it was going, so that the learner can look at it and act on it. */
export const isReady = ({ is }: Phase): boolean => is === 'live' || is === 'past';

/** The end of the script, if the lab shows an earlier moment of it or is on its way to one. */
export const scriptEnd = (phase: Phase): Micros | undefined => ('end' in phase ? phase.end : undefined);
