import { signal } from '@preact/signals';
import type { LabPort, Script } from '../../../../lab/index.ts';
import type { Debrief } from '../../model/debrief/debrief.ts';
import type { LooseEnd } from '../../model/debrief/loose-ends.ts';
import { findSideEffects, sideEffectCount } from '../../model/debrief/side-effects.ts';

type Found = readonly LooseEnd[] | 'checking' | 'failed';

/**
 * Looks for an attempt's side effects in a copy of its lab, which takes a few seconds. It outlives the lab itself, so the
 * workbench, the review and the history share one check.
 */
export class SideEffectCheck {
  readonly #debrief: () => Debrief;
  readonly #script: Script;
  readonly #connect: () => LabPort;
  readonly #found = signal<Found>('checking');
  #isResolved = false;
  #running: Promise<void> | undefined;

  /** @param script up to the mark that ended the attempt */
  constructor(debrief: () => Debrief, script: Script, connect: () => LabPort) {
    this.#debrief = debrief;
    this.#script = script;
    this.#connect = connect;
  }

  get found(): Found {
    return this.#found.value;
  }

  /** Undefined until the check has succeeded, and for an incident that wasn't resolved. */
  get count(): number | undefined {
    const { found } = this;
    return typeof found === 'string' || !this.#isResolved ? undefined : sideEffectCount(found);
  }

  /** Starts the check, unless it has been started before. Never rejects. */
  run(): Promise<void> {
    return (this.#running ??= this.#find().then(
      (found) => void (this.#found.value = found),
      () => void (this.#found.value = 'failed'),
    ));
  }

  async #find(): Promise<LooseEnd[]> {
    const debrief = this.#debrief();
    this.#isResolved = debrief.resolved;
    const port = this.#connect();
    return findSideEffects(debrief, this.#script, port).finally(() => port.close());
  }
}
