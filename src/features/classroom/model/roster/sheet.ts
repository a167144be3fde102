export type Rows = readonly (readonly string[])[];

/** A sheet of a workbook, or all of a text file. Rows are counted from 0. */
export interface Sheet {
  /** Empty for a text file. */
  readonly name: string;
  readonly rows: Rows;
  readonly isHidden?: boolean;
  /** The rows that are hidden or filtered out. */
  readonly hiddenRows?: ReadonlySet<number>;
  /** The same rows, but a cell that is merged down over several of them has its text in each. */
  readonly unmerged?: Rows;
}

export const widthOf = (rows: Rows): number =>
  rows.reduce((most, cells) => Math.max(most, cells.findLastIndex(Boolean) + 1), 0);

/** As in a spreadsheet: A for column 0, AA for column 26. */
export const columnLetters = (column: number): string =>
  (column < 26 ? '' : columnLetters(Math.floor(column / 26) - 1)) + String.fromCharCode(65 + (column % 26));
