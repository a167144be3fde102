import type { HttpResponse } from '../../emulator/net/index.ts';
import { second, type Clock, type Co, type Micros } from '../../emulator/sim/index.ts';
import type { Drill, SeenPage, Storefront, Tally } from '../drill/types.ts';
import type { TrafficFailure } from '../view/view.ts';
import { failureOf, type FailedReply, type Reply, type SiteClient } from './site-client.ts';
import { Ledger } from './stored-records.ts';

/** Replicas may each list other orders, so the loss is the greatest in this many lists. */
const listsCompared = 4;

/** An error page's status, with its first piece of code, its title or its text. */
function gistOf({ status, body }: HttpResponse): string {
  const page = typeof body === 'string' ? body : '';
  const [, text = page] = /<code>([^<]*)/.exec(page) ?? /<title>([^<]*)/.exec(page) ?? [];
  const gist = text
    .replace(/&#(\d+);/g, (_, n: string) => String.fromCharCode(Number(n)))
    .replace(/\s+/g, ' ')
    .trim();
  return (gist.startsWith(String(status)) ? gist : `${status} ${gist}`).slice(0, 200);
}

/** A page that works differs for every customer, and a recording needn't have them all. */
const pageLifetime: Micros = 5 * second;
const longestPage = 20_000;

const pageIn = ({ headers, body }: HttpResponse): SeenPage => ({
  contentType: headers['content-type'] ?? '',
  body: typeof body === 'string' ? body.slice(0, longestPage) : '',
});

type Loss = Pick<Tally, 'lost' | 'isOldestLost'>;
type OnChange = (customers: Customers) => void;

/** Visitors who have come to buy. They mind which page they get, and some of them place an order. */
export class Customers {
  tally: Tally = { customers: 0, noticed: 0, orders: 0, lost: 0 };
  lastFailure: TrafficFailure | undefined;
  /** What the latest front page with an error status has said. */
  lastError: string | undefined;
  storefront: Storefront = {};
  readonly #clock: Clock;
  #pageSeenAt = -Infinity;
  readonly #expect: string;
  readonly #ledger: Ledger;
  readonly #onChange: OnChange | undefined;
  #losses: readonly Loss[] = [];
  /** The attempts to order since the orders were last listed. */
  #failedOrders = 0;

  constructor(clock: Clock, { expect, orders }: Drill, onChange?: OnChange) {
    this.#clock = clock;
    this.#expect = expect;
    this.#ledger = new Ledger(clock, orders);
    this.#onChange = onChange;
  }

  /** Finishes a visit that has requested the front page. Returns the request that failed, if one did. */
  *shop(frontPage: Reply, client: SiteClient, address: string, patience: Micros): Co<FailedReply | undefined> {
    const pageFailure = failureOf(frontPage, this.#expect);
    if (pageFailure === 'error') this.lastError = gistOf(frontPage.response!);
    let failed = pageFailure && { ...frontPage, failure: pageFailure };
    const isOrdering = this.#ledger.takeTurn();
    if (isOrdering && !failed) {
      const audit = yield* this.#ledger.storeAndRead(client, address, patience);
      if ('failure' in audit) failed = audit;
      else {
        const loss = { lost: audit.lost?.count ?? 0, isOldestLost: audit.isOldestLost };
        this.#losses = [...this.#losses, loss].slice(-listsCompared);
      }
    }
    const failure = failed?.failure;
    if (isOrdering) this.#failedOrders = failure ? this.#failedOrders + 1 : 0;
    this.lastFailure = failure ?? this.lastFailure;
    this.tally = {
      customers: this.tally.customers + 1,
      noticed: this.tally.noticed + (failure ? 1 : 0),
      orders: this.#ledger.size,
      isOutOfReach: this.#failedOrders >= listsCompared,
      ...this.#losses.reduce((worst, loss) => (loss.lost >= worst.lost ? loss : worst), { lost: 0 }),
    };
    this.#see(frontPage.response, pageFailure ?? (failure && 'order'));
    this.#onChange?.(this);
    return failed;
  }

  #see(response: HttpResponse | undefined, failure: TrafficFailure | 'order' | undefined): void {
    const { now } = this.#clock;
    if (failure) {
      const page = failure !== 'order' && response && { page: pageIn(response) };
      this.storefront = { ...this.storefront, trouble: { at: now, failure, ...page } };
    } else if (now >= this.#pageSeenAt + pageLifetime) {
      this.#pageSeenAt = now;
      this.storefront = { ...this.storefront, page: pageIn(response!) };
    }
  }
}
