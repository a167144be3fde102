import type { Text } from '../i18n/text.ts';
import { withLetters } from './checks/older-sentences.ts';
import { tipMessages } from './diagnose/diagnose.ts';

/* Earlier names of exports, for code outside this project that still uses them. */

export {
  /** @deprecated Use `describeMapAction`. */
  describeMapAction as deedOf,
} from './model/map-actions.ts';
export {
  /** @deprecated Use `validateLesson`. */
  validateLesson as faultsOf,
} from './model/validate.ts';
export {
  /** @deprecated Use `walkthroughTo`. */
  walkthroughTo as journeyTo,
  /** @deprecated Use `Walkthrough`. */
  type Walkthrough as Journey,
  /** @deprecated Use `Instruction`. */
  type Instruction as Leg,
} from './run/walkthrough.ts';
export {
  /** @deprecated Use `runWalkthrough`. */
  runWalkthrough as travel,
  /** @deprecated Use `WalkthroughRun`. */
  type WalkthroughRun as Traveller,
} from './run/run-walkthrough.ts';
export {
  /** @deprecated Use `FinishedCommand`. */
  type FinishedCommand as Ended,
} from './diagnose/diagnosis.ts';
export type {
  /** @deprecated Use `Judgement`. */
  Judgement as Verdict,
} from './checks/predicate.ts';
export {
  /** @deprecated Use `faultTolerance`. */
  faultTolerance as spare,
  /** @deprecated Use `rollbackChange`. */
  rollbackChange as undone,
  /** @deprecated Use `sharedNetwork`. */
  sharedNetwork as common,
} from './checks/shared/lookup.ts';
export {
  /** @deprecated Each check has its own messages. */
  messages,
} from './checks/older-sentences.ts';

/** @deprecated Use `tipMessages`, whose placeholders are `{service}` and `{host}` rather than `{S}` and `{H}`. */
export const diagnosisMessages: readonly Text[] = /* @__PURE__ */ tipMessages.map((each) =>
  withLetters(each, ['S', 'H']),
);
