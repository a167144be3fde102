import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { moments } from '../../client/moments.ts';
import { isSolutionKey, parseEarlierKey } from '../../client/storage/saved-lab.ts';
import { Dialog } from '../controls/Dialog.tsx';
import type { LabPage } from '../lab/lab-page.ts';
import { fill, type Messages } from '../words/index.ts';
import { deleteLabWords } from '../words/sections/delete-lab.ts';
import { savedTime } from './saved-time.ts';
import * as css from './delete-labs.module.css';

interface Row {
  readonly key: string;
  readonly name: string;
  readonly isEarlier: boolean;
  readonly saved: number;
  readonly commands: number;
  readonly kilobytes: number;
}

/**
 * The labs that can be deleted, this page's first. Hand-ins need the solutions, and the playground deletes its named
 * labs itself.
 */
function rowsOf({ store, lab: { autosave } }: LabPage): Promise<Row[]> {
  return store.read(async (labs) => {
    const rows: Row[] = [];
    for (const key of await labs.keys()) {
      const earlier = parseEarlierKey(key);
      const name = earlier?.name ?? key;
      const isOpen = name === autosave.name && !autosave.earlier.peek().some((each) => each.key === key);
      if (isOpen || isSolutionKey(key) || /^(?:lab|start) /.test(key)) continue;
      const { lines, picture, saved = earlier?.saved ?? 0 } = (await labs.get(key))!;
      const commands = moments(lines).filter(({ kind }) => kind !== 'step').length;
      const kilobytes = Math.ceil(JSON.stringify([lines, picture?.view]).length / 1024);
      rows.push({ key, name, isEarlier: earlier !== undefined, saved, commands, kilobytes });
    }
    const isOwn = ({ name }: Row): number => Number(name === autosave.name);
    return rows.sort((a, b) => isOwn(b) - isOwn(a) || b.saved - a.saved);
  });
}

/** Lets the learner choose stored labs to delete. Nothing else ever deletes one. */
export default function DeleteLabs({
  page,
  t,
  onClose,
}: {
  page: LabPage;
  t: Messages;
  onClose: () => void;
}): JSX.Element {
  const { store, lab, locale } = page;
  const w = deleteLabWords[locale];
  const [rows, setRows] = useState<readonly Row[]>();
  const [chosen, setChosen] = useState<readonly string[]>([]);
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => void rowsOf(page).then(setRows, () => setFailed(true)), [page]);
  const remove = async (): Promise<void> => {
    await store.update((labs) => Promise.all(chosen.map((key) => labs.delete(key))));
    await lab.autosave.listEarlier();
    await lab.save();
    onClose();
  };
  const toggle = (key: string): void =>
    setChosen(chosen.includes(key) ? chosen.filter((other) => other !== key) : [...chosen, key]);
  return (
    <Dialog locale={locale} title={w.title} onClose={onClose}>
      <div class={css.deleteLabs}>
        <p>{rows?.length === 0 ? w.none : w.about}</p>
        {rows?.map(({ key, name, isEarlier, saved, commands, kilobytes }) => (
          <label key={key}>
            <input type="checkbox" checked={chosen.includes(key)} onChange={() => toggle(key)} />
            <span>
              <b>{isEarlier ? fill(w.earlier, { name: name.replace(/^lab /, '') }) : name}</b>{' '}
              {fill(w.details, { time: savedTime(saved, locale), n: commands, size: kilobytes })}
            </span>
          </label>
        ))}
        {hasFailed && <p role="alert">{t.failed}</p>}
        <button
          type="button"
          class="btn danger"
          aria-disabled={chosen.length === 0}
          onClick={() => chosen.length > 0 && void remove().catch(() => setFailed(true))}
        >
          {fill(w.delete, { n: chosen.length })}
        </button>
      </div>
    </Dialog>
  );
}
