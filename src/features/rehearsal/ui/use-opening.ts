import { useEffect, useMemo } from 'preact/hooks';
import { signal, type Signal } from '@preact/signals';
import type { Draft } from './state/draft.ts';
import { chosenFolder, droppedFolder, OpenError, withFiles, withFolder } from './state/open-files.ts';
import type { RehearsalSession } from './state/session.ts';

export interface Opening {
  readonly status: Signal<'dragging' | 'reading' | OpenError | undefined>;
  readonly files: (files: readonly File[]) => void;
  /** Takes all files of a folder, as a file picker lists them. */
  readonly folder: (files: readonly File[]) => void;
}

/** Loads chosen files into the session, and whatever is dropped anywhere on the page. */
export function useOpening(session: RehearsalSession, takesDrops: boolean): Opening {
  const opening = useMemo(() => {
    const status: Opening['status'] = signal(undefined);
    let latest: unknown;
    const load = async (read: () => Promise<Draft>): Promise<void> => {
      latest = read;
      status.value = 'reading';
      try {
        const draft = await read();
        if (latest !== read) return;
        status.value = undefined;
        session.pane.value = 'report';
        session.load(draft);
      } catch (error) {
        if (!(error instanceof OpenError)) throw error;
        if (latest === read) status.value = error;
      }
    };
    const [draft, tab] = [(): Draft => session.draft.value, (): string => session.tab.value];
    return {
      status,
      files: (files: readonly File[]) => void load(() => withFiles(draft(), files, tab())),
      folder: (files: readonly File[]) => void load(async () => await withFolder(draft(), chosenFolder(files))),
      dropped: (entries: readonly FileSystemEntry[]) =>
        void load(async () => {
          const folder = await droppedFolder(entries);
          return await withFolder(draft(), folder);
        }),
    };
  }, [session]);

  useEffect(() => {
    if (!takesDrops) return undefined;
    const end = new AbortController();
    const { status } = opening;
    // The editor would insert the file at the cursor, and the browser would leave the page for it.
    const on = (type: 'dragover' | 'dragleave' | 'drop', act: (data: DataTransfer, event: DragEvent) => void): void =>
      addEventListener(
        type,
        (event) => {
          if (!event.dataTransfer?.types.includes('Files')) return;
          event.preventDefault();
          event.stopPropagation();
          act(event.dataTransfer, event);
        },
        { capture: true, signal: end.signal },
      );
    on('dragover', () => (status.value = 'dragging'));
    on('dragleave', (_, { relatedTarget }) => !relatedTarget && (status.value = undefined));
    on('drop', ({ items, files }) => {
      const entries = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
      if (entries.some(({ isDirectory }) => isDirectory)) opening.dropped(entries);
      else opening.files([...files]);
    });
    return () => end.abort();
  }, [opening, takesDrops]);
  return opening;
}
