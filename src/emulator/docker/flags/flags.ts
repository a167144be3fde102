/** The flags of a command line with their parsed values, in order. */
export class Flags {
  readonly #given = new Map<string, unknown[]>();
  /** Notices about deprecated flags. */
  readonly notices: string[] = [];
  /** Names of given flags that the command refuses because they are not emulated. */
  readonly refused: string[] = [];
  /** A line for each given flag that does less than in Docker. */
  readonly warnings = new Set<string>();

  add(name: string, value: unknown): void {
    const values = this.#given.get(name);
    if (values) values.push(value);
    else this.#given.set(name, [value]);
  }

  /** Whether any of these flags is set. */
  has(...names: readonly string[]): boolean {
    return names.some((name) => this.#given.has(name));
  }

  /** The flag's last value. */
  get<T>(name: string): T | undefined {
    return this.#given.get(name)?.at(-1) as T | undefined;
  }

  /** All values of the flag; values that are lists are joined. */
  all<T = string>(name: string): T[] {
    return (this.#given.get(name) ?? []).flat() as T[];
  }

  text(name: string, otherwise = ''): string {
    return this.get<string>(name) ?? otherwise;
  }

  number(name: string, otherwise = 0): number {
    return this.get<number>(name) ?? otherwise;
  }

  is(name: string): boolean {
    return this.get<boolean>(name) ?? false;
  }

  names(): string[] {
    return [...this.#given.keys()];
  }
}
