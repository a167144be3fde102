import { withoutTaskErrors } from '../../../ui/lab/hidden-causes.ts';
import type { LabCapabilities } from '../../../ui/lab/lab-page.ts';

/** An incident is investigated from the terminals, and what the learner does can't be taken back. */
export const incidentCapabilities: LabCapabilities = {
  canUndo: false,
  canInjectFaults: false,
  canControlTime: false,
  canExplain: false,
  // Docker doesn't report full disks and wrong clocks.
  hideCauses: (view) => ({ ...withoutTaskErrors(view), faults: { ...view.faults, fullDisks: [], clocks: {} } }),
};

/** The review's copies of an incident have a timeline, and Why? is free there. */
export const reviewCapabilities: LabCapabilities = { ...incidentCapabilities, canControlTime: true, canExplain: true };
