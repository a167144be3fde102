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
  /** The host that the shapes are in. */
  readonly host?: string;
  /** See `Picture.specified`. */
  readonly specified?: string | undefined;
  /** Whether a task has just appeared on a host. */
  readonly isNew: (taskId: string) => boolean;
}
