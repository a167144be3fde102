/** The most bytes of a roster's file, and of each part of an unpacked workbook. */
export const maxRosterBytes = 20_000_000;

type RosterFault =
  | 'format'
  | 'damaged'
  | 'garbled'
  | 'tooLarge'
  | 'tooMany'
  | 'noNames'
  | 'quote'
  | 'extraCells'
  | 'noName'
  | 'badEmail'
  | 'tooLong'
  | 'rounded'
  | 'sameId';

export class RosterError extends Error {
  readonly fault: RosterFault;
  /** What the message quotes. Rows are counted from 1, as in a spreadsheet. */
  readonly details: { readonly row?: number; readonly value?: string | number };
  /** The name of the sheet that has the row. */
  sheet = '';

  constructor(fault: RosterFault, details: RosterError['details'] = {}) {
    super(`The roster cannot be read: ${fault} ${JSON.stringify(details)}`);
    this.fault = fault;
    this.details = details;
  }
}
