/** A combination can't be run to its end, because of one entry of a list in `lab.yaml`. */
export class CombinationError extends Error {
  readonly list: 'setup' | 'events' | 'results';
  readonly index: number;

  constructor(list: CombinationError['list'], index: number, message: string) {
    super(message);
    this.list = list;
    this.index = index;
  }
}
