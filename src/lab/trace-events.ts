import type { ScriptLine } from './port.ts';
import type { TrafficFailure } from './view/view.ts';

export type LabEvent =
  /** An activity: everything that an input sets off. Keys aren't recorded, only the commands that they enter. */
  | { readonly kind: 'input'; readonly about: 'script'; readonly line: ScriptLine }
  /** An activity: the requests of one simulated user. */
  | { readonly kind: 'visit' }
  /** The end of that visit. An incident's users have no IDs, and only their failures are recorded. */
  | {
      readonly kind: 'visited';
      readonly about: 'visitors' | 'traffic';
      readonly failure: TrafficFailure | undefined;
      readonly visitId?: number;
    }
  | { readonly kind: 'untrusted'; readonly reason: string };
