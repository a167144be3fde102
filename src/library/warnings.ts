/** Prints warnings about arguments that a lab tolerates. Each appears once, so that a loop doesn't flood the console. */
export class Warnings {
  readonly #printed = new Set<string>();

  warn(message: string): void {
    if (this.#printed.has(message)) return;
    this.#printed.add(message);
    console.warn(`swarmbox: ${message}`);
  }

  /** Warns about each option that is not among the `known` options of a call. */
  unknownOptions(call: string, options: object, known: readonly string[]): void {
    for (const name of Object.keys(options))
      if (!known.includes(name))
        this.warn(`${call} ignores the unknown option ${JSON.stringify(name)}. Its options are ${known.join(', ')}.`);
  }
}
