import type { View } from '../../lab/index.ts';
import { maxPosterTasks, type Poster } from '../../sharing/index.ts';
import { hostRows } from '../lab/map/model/hosts.ts';
import { createPalette } from '../lab/map/model/services.ts';
import type { TaskWords } from '../lab/map/model/tasks.ts';

/** The poster for a link to a lab. States are the names of their glyphs, so that it can be shown in any language. */
export function posterOf(view: View, words: TaskWords): Poster {
  const palette = createPalette();
  palette.learn(view);
  return hostRows(view, words).map(({ name, manager, status, availability, tasks }) => {
    const present = tasks.filter(({ look }) => look !== 'past');
    return {
      name,
      states: [status, availability, manager].flatMap((mark) => mark?.glyph ?? []),
      tasks: present
        .slice(0, maxPosterTasks)
        .map(({ name, label, serviceId, glyph }) => ({ name, label, colour: palette.of(serviceId), state: glyph })),
      more: Math.max(0, present.length - maxPosterTasks),
    };
  });
}
