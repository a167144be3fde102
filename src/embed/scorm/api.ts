/**
 * The functions that a learning system offers to the pages that it shows: the run-time API of SCORM 1.2 (ADL, "The
 * SCORM Run-Time Environment", 2001). All values are texts.
 */
export interface Scorm {
  LMSInitialize: (nothing: '') => string;
  LMSGetValue: (name: string) => string;
  LMSSetValue: (name: string, value: string) => string;
  LMSCommit: (nothing: '') => string;
  LMSFinish: (nothing: '') => string;
  /** Our addition: whether a successful commit proves that the server has the values. Many systems answer sooner. */
  readonly confirmsCommits?: boolean;
  /**
   * Our addition: makes `LMSGetValue` answer with the progress, score and status that the server has now, which may come
   * from another computer. Those that were set and not saved have to be set again. Returns whether it could.
   */
  readonly reload?: () => boolean;
  /** Our addition: once the sign-in is lost and this page can never save again, the address that reopens the lesson. */
  readonly signInAddress?: string | undefined;
}
