import { isSameLab, startsWith } from '../script.ts';
import type { LabReader } from './backend.ts';
import { earlierKey, parseEarlierKey, type SavedLab } from './saved-lab.ts';

/* Two browsers may have given one name to different labs of the playground, which are stored as `start NAME` and `lab NAME`. */

const nameIn = (key: string): string | undefined =>
  /^(?:lab|start) (.+)$/s.exec(parseEarlierKey(key)?.name ?? key)?.[1];

function renamed(key: string, name: string): string {
  const earlier = parseEarlierKey(key);
  return earlier ? earlierKey(`lab ${name}`, earlier.saved) : `${key.split(' ', 1)[0]} ${name}`;
}

/** Whether a name is free, or belongs to a lab that began as the imported one did. */
async function fits(own: LabReader, name: string, start?: SavedLab, lab?: SavedLab): Promise<boolean> {
  const ownStart = await own.get(`start ${name}`);
  const [ours, theirs] = [ownStart ?? (await own.get(`lab ${name}`)), start ?? lab];
  if (!ours || !theirs) return true;
  if (ownStart && start) return startsWith(ownStart, start) && startsWith(start, ownStart);
  return isSameLab(ours.header, theirs.header);
}

/** The keys under which imported labs are stored. A named lab gets a number if its name means another lab here. */
export async function importedKeys(
  own: LabReader,
  imported: ReadonlyMap<string, SavedLab>,
): Promise<Map<string, string>> {
  const wanted = new Set([...imported.keys()].flatMap((key) => nameIn(key) ?? []));
  const names = new Map<string, string>();
  for (const name of wanted) {
    const parts = [imported.get(`start ${name}`), imported.get(`lab ${name}`)] as const;
    let free = name;
    for (let n = 2; (free !== name && wanted.has(free)) || !(await fits(own, free, ...parts)); n++)
      free = `${name} ${n}`;
    names.set(name, free);
  }
  return new Map([...imported.keys()].map((key) => [key, nameIn(key) ? renamed(key, names.get(nameIn(key)!)!) : key]));
}
