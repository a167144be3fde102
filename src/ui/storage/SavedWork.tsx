import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { EncodingError } from '../../text/text-file.ts';
import { textIn } from '../controls/read-text-file.ts';
import { problemOf, StorageError } from '../../client/storage/backend.ts';
import { importWork, ownerOfWork, WorkFileError } from '../../client/storage/work-file.ts';
import { browserStore, tabChannel } from './browser-store.ts';
import { coursePrefix } from './course-storage.ts';
import { fill, type Locale } from '../words/index.ts';
import { savedWorkWords } from '../words/sections/saved-work.ts';
import { inBrowser } from '../controls/in-browser.tsx';
import { saveWork } from './save.ts';
import { profileName } from './visit.ts';
import * as sharingCss from '../sharing/sharing.module.css';

/** Saves all of the learner's work to a file, and adds the work from such a file. */
function SavedWork({ locale }: { locale: Locale }): JSX.Element {
  const w = savedWorkWords[locale];
  const [said, setSaid] = useState('');
  const [store] = useState(browserStore);
  const save = async (): Promise<void> => {
    setSaid(w.making);
    await document.labPage?.lab.save();
    await saveWork(store).then(
      (skipped) => setSaid(skipped.length > 0 ? fill(w.notSaved, { names: skipped.join(', ') }) : ''),
      () => setSaid(w.notWritten),
    );
  };
  const open = async (file: File): Promise<void> => {
    setSaid(w.reading);
    const tabs = tabChannel();
    try {
      const source = await textIn(file);
      const [name, owner] = [profileName(), ownerOfWork(source, coursePrefix())];
      // In a class, what is imported is handed in under this learner's name.
      if (
        name !== undefined &&
        owner !== name &&
        !confirm(fill(owner ? w.otherOwner : w.noOwner, { name, owner: owner ?? '' }))
      )
        return setSaid('');
      const { skipped, rivals, ...added } = await importWork(store, source, coursePrefix(), tabs);
      const problems = Object.entries(w.skipped).flatMap(([why, text]) => {
        const names = skipped.filter(({ cause }) => reasonOf(cause) === why).map(({ name }) => name);
        return names.length > 0 ? [fill(text, { names: names.join(', ') })] : [];
      });
      setSaid([fill(w.opened, added), ...(rivals > 0 ? [w.rivals] : []), ...problems].join(' '));
      dispatchEvent(new Event('swarmbox:imported'));
    } catch (error) {
      if (error instanceof EncodingError) setSaid(w.faults.encoding);
      else if (error instanceof WorkFileError) setSaid(w.faults[error.fault]);
      else setSaid(w.faults[problemOf(error)]);
    } finally {
      tabs.close();
    }
  };
  return (
    <div class="saved-work">
      <div class="row">
        <button type="button" class="btn" onClick={() => void save()}>
          {w.save}
        </button>
        <label class={`btn ${sharingCss.file}`}>
          {w.open}
          <input
            type="file"
            class="vh"
            accept=".json,application/json"
            onChange={(event) => {
              const [file] = event.currentTarget.files ?? [];
              // Without this, choosing the same file again would have no effect.
              event.currentTarget.value = '';
              if (file) void open(file);
            }}
          />
        </label>
      </div>
      <p role="status">{said}</p>
    </div>
  );
}

const reasonOf = (cause: unknown): string => (cause instanceof StorageError ? cause.problem : 'damaged');

export default inBrowser(SavedWork);
