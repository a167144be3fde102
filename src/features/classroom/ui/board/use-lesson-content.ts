import { useEffect, useState } from 'preact/hooks';
import type { Lesson } from '../../../../lessons/model/schema.ts';
import { loadLesson } from '../../../../ui/lab/start/load-lesson.ts';

/** A lesson with its hints and questions; undefined until it has loaded. The board works without them. */
export function useLessonContent(id: string | undefined): Lesson | undefined {
  const [loaded, setLoaded] = useState<Lesson>();
  useEffect(() => {
    let isWanted = true;
    if (id !== undefined)
      loadLesson(id).then(
        (lesson) => isWanted && setLoaded(lesson),
        () => undefined,
      );
    return () => void (isWanted = false);
  }, [id]);
  return loaded?.id === id ? loaded : undefined;
}
