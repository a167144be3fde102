/**
 * Why a lab cannot be written or read. `damaged`: a part is missing, changed or invalid; `newer`: a later release wrote
 * it; `large`: it exceeds one of the limits in docs/reference/sharing.md.
 */
export type SharingFault = 'damaged' | 'newer' | 'large';

const reasons: Readonly<Record<SharingFault, string>> = {
  damaged: 'is damaged',
  newer: 'was made by a newer release',
  large: 'is too large',
};

export class SharingError extends Error {
  readonly fault: SharingFault;

  constructor(fault: SharingFault, options?: ErrorOptions) {
    super(`The shared lab ${reasons[fault]}.`, options);
    this.fault = fault;
  }
}
