import type { View } from '../../../../lab/index.ts';
import type { Messages } from '../../../words/index.ts';
import type { KeyboardTargets } from '../keyboard.ts';
import type { Palette } from '../model/services.ts';

/** What all shapes of a picture are drawn with. */
export interface Drawing {
  readonly view: View;
  readonly palette: Palette;
  readonly targets: KeyboardTargets;
  readonly t: Messages;
  /** Whether a task has just appeared. */
  readonly isNew: (taskId: string) => boolean;
}
