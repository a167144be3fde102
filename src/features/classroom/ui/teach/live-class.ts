import { siteRoot } from '../../../../ui/layout/site-root.ts';
import type { LiveClass } from '../../../plans/ui/slides/presentation.ts';
import { actionsToReach } from '../../model/agenda-actions.ts';
import type { BoardNews } from '../../model/protocol.ts';
import { connectToClass } from '../../model/server-connection.ts';
import { ownClass } from '../state/own-classes.ts';

/** One of this browser's classes, for the slides. They go on even if the server can't be reached. */
export async function findLiveClass(code: string): Promise<LiveClass | undefined> {
  const teacher = ownClass(code);
  const { post } = connectToClass(siteRoot());
  const news = teacher && (await post<BoardNews>('board', teacher).catch(() => undefined));
  if (!news) return undefined;
  return {
    agenda: news.lasting.find((action) => action.type === 'agenda'),
    goTo: async (items, at) => {
      for (const action of actionsToReach(items, at))
        await post('act', { ...teacher, deed: action }).catch(() => undefined);
    },
  };
}
