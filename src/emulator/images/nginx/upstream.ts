export interface Backend {
  readonly address: string;
  readonly port: number;
  readonly weight: number;
  readonly isBackup: boolean;
}

/** The servers that requests are forwarded to. */
export class Upstream {
  /** A server gains its weight with each request, and the one with the most credit pays for being chosen. */
  readonly #credit: Map<Backend, number>;

  constructor(backends: readonly Backend[]) {
    this.#credit = new Map(backends.map((backend) => [backend, 0]));
  }

  /** `10.0.1.5:80`. */
  get servers(): string[] {
    return [...this.#credit.keys()].map(({ address, port }) => `${address}:${port}`);
  }

  /** The servers to try for one request, in weighted turns. Backup servers come last. */
  *attempts(): Generator<Backend> {
    const credit = (backend: Backend): number => this.#credit.get(backend) ?? 0;
    for (const isBackup of [false, true])
      for (let left = [...this.#credit.keys()].filter((each) => each.isBackup === isBackup); left.length > 0;) {
        for (const each of left) this.#credit.set(each, credit(each) + each.weight);
        const chosen = left.reduce((best, each) => (credit(each) > credit(best) ? each : best));
        this.#credit.set(chosen, credit(chosen) - left.reduce((sum, { weight }) => sum + weight, 0));
        left = left.filter((each) => each !== chosen);
        yield chosen;
      }
  }
}
