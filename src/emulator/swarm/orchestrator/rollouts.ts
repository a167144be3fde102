import { load, type Co } from '../../sim/index.ts';
import type { Service } from '../objects.ts';
import { same } from '../same.ts';
import type { Scope } from '../scope.ts';
import type { Leader } from '../store/store.ts';
import type { Slot } from './plans.ts';
import type { Starts } from './starts.ts';

/** Loaded with the first service: no prompt waits for it. */
export const rollout = () => import('./rollout.ts');

/** The rolling updates under way, one for each service. */
export class Rollouts {
  readonly #leader: Leader;
  readonly #starts: Starts;
  readonly #onCompleted: (serviceId: string) => void;
  readonly #current = new Map<string, { readonly service: Service; readonly scope: Scope }>();

  /**
   * @param onCompleted called after a rollout has completed. A slot may have two tasks by then, because restarts replace
   *   tasks while a start-first update is under way.
   */
  constructor(leader: Leader, starts: Starts, onCompleted: (serviceId: string) => void) {
    this.#onCompleted = onCompleted;
    this.#leader = leader;
    this.#starts = starts;
  }

  /** Brings slots to the service's spec. A rollout of the same spec goes on instead, one of another spec ends. */
  begin(service: Service, slots: readonly Slot[]): void {
    const current = this.#current.get(service.id);
    if (current && same(current.service.spec, service.spec)) return;
    this.cancel(service.id);
    const scope = this.#leader.scope.child();
    const begun = { service, scope };
    this.#current.set(service.id, begun);
    scope.run(this.#run({ ...this.#leader, scope }, service, slots), (outcome) => {
      scope.end();
      if (this.#current.get(service.id) === begun) this.#current.delete(service.id);
      if (outcome.ok && outcome.value) this.#onCompleted(service.id);
    });
  }

  *#run(leader: Leader, service: Service, slots: readonly Slot[]): Co<boolean> {
    const { Rollout } = yield* load(rollout);
    return yield* new Rollout(leader, this.#starts, service).run(slots);
  }

  cancel(serviceId: string): void {
    this.#current.get(serviceId)?.scope.end();
    this.#current.delete(serviceId);
  }
}
