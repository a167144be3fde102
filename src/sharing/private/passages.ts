import type { Input, Script, Twin } from '../../lab/index.ts';
import { hostOf } from '../../lab/script/tabs.ts';
import { LineEditor } from './typed-lines.ts';

/* The texts that a lab contains. It's a script, so it has whatever was typed or saved, even if that was deleted later. */

/** A way in which text gets into something that is shared. */
export interface Place {
  readonly source: 'terminal' | 'file' | 'browser' | 'swarm' | 'other';
  readonly host?: string;
  readonly path?: string;
}

export interface Passage {
  readonly place: Place;
  readonly text: string;
  /** For each line of the text, or for all of them, the index of the script line at which it begins. */
  readonly scriptLines?: readonly number[];
  /** A draft was erased or never entered, so its words may end in a slip. Prose was written by the page. */
  readonly form?: 'draft' | 'prose';
}

/** The strings in JSON of any shape. */
export const stringsIn = (value: unknown): string[] =>
  typeof value === 'string' ? [value] : typeof value === 'object' ? Object.values(value ?? {}).flatMap(stringsIn) : [];

function decoded(text: string, decode: (text: string) => string): string {
  try {
    return decode(text);
  } catch {
    return text;
  }
}

const fromBase64 = (data: string): string =>
  decoded(data, () =>
    new TextDecoder('utf-8', { fatal: true }).decode(Uint8Array.from(atob(data), (c) => c.charCodeAt(0))),
  );

/** With what its commands decode from base64 in their place. Those lines end in CR, so that the rows keep their numbers. */
const readable = (text: string): string =>
  text
    .replaceAll('\r\n', '\n')
    .replace(/\becho ([\w+/=]+) \| base64 -d/g, (_, data: string) => `\r${fromBase64(data).replaceAll('\n', '\r')}\r`);

/** The strings in JSON of any shape, those of an object as `key=value`. */
function settingsIn(value: unknown, key = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((each) => settingsIn(each));
  if (typeof value === 'object') return Object.entries(value ?? {}).flatMap(([name, each]) => settingsIn(each, name));
  if (typeof value !== 'string') return [];
  // Commands and files have lines of their own.
  return [key === '' || /\s/.test(value) ? value : `${key}=${value}`];
}

/** Data of any shape, such as an exercise's actions. */
export const dataPassage = (data: unknown, source: Place['source'] = 'other'): Passage => ({
  place: { source },
  text: readable(settingsIn(data).join('\n')),
});

/** Sentences in data of any shape, such as the results of a test. */
export const prosePassage = (data: unknown): Passage => ({
  place: { source: 'other' },
  text: stringsIn(data).join('\n'),
  form: 'prose',
});

export const filePassage = (path: string, content: string, host?: string): Passage => ({
  place: { source: 'file', path, ...(host !== undefined && { host }) },
  text: readable(content),
});

function passageOf(input: Input): Passage | undefined {
  if (input.type === 'file.write') return filePassage(input.path, input.content, input.host);
  if (input.type === 'image.define') return dataPassage(input.behavior);
  if (input.type !== 'request' || input.preview) return undefined;
  const fields = `${input.url}&${input.form ?? ''}`.split(/[?&]/);
  return { place: { source: 'browser' }, text: fields.map((field) => decoded(field, decodeURIComponent)).join('\n') };
}

/** The free-form fields of an imported swarm. The others have names, IDs and Docker's settings. */
function freeFormIn(value: unknown, key = ''): unknown {
  if (key === 'Data' && typeof value === 'string') return [fromBase64(value)];
  if (/^(?:Env|Command|Args|Test|Labels|Options)$/.test(key)) return value;
  return typeof value === 'object' ? Object.entries(value ?? {}).map(([name, each]) => freeFormIn(each, name)) : [];
}

/** The names that an imported swarm shows anyway. */
export const namesInTwin = ({ objects, images }: Twin): string[] => [
  ...images,
  ...(JSON.stringify(objects).match(/(?<="(?:Name|Hostname|Image|com\.docker\.stack\.\w+)":")[^"]+/g) ?? []),
];

/** What a person may have put into a lab. Only pages run `exec` inputs, so those are left out. */
export function passagesIn({ header, lines }: Script): Passage[] {
  const passages: Passage[] = [];
  const { services, configs } = header.twin?.objects ?? {};
  if (header.twin) passages.push(dataPassage(freeFormIn([services, configs]), 'swarm'));
  const editors = new Map<string, LineEditor>();
  for (const [i, { input }] of lines.entries()) {
    const passage = passageOf(input);
    if (passage) passages.push({ ...passage, scriptLines: [i] });
    if (input.type !== 'terminal.input') continue;
    const editor = editors.get(input.terminal) ?? new LineEditor();
    editors.set(input.terminal, editor);
    editor.type(input.data, i);
  }
  for (const [terminal, { lines: typed }] of editors)
    for (const isEntered of [true, false]) {
      const part = typed.filter((each) => each.isEntered === isEntered);
      passages.push({
        place: { source: 'terminal', host: hostOf(terminal) },
        text: readable(part.map(({ text }) => text).join('\n')),
        scriptLines: part.map(({ line }) => line),
        ...(!isEntered && { form: 'draft' }),
      });
    }
  return passages;
}
