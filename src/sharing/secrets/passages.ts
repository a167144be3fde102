import type { Input, Script } from '../../lab/index.ts';
import { hostOf } from '../../lab/script/tabs.ts';
import { LineEditor } from './typed-lines.ts';

/* The texts that a lab contains. It's a script, so it has whatever was typed or saved, even if that was deleted later. */

/** A way in which text gets into something that is shared. */
export interface SecretPlace {
  readonly source: 'terminal' | 'file' | 'browser' | 'swarm' | 'other';
  readonly host?: string;
  readonly path?: string;
}

export interface Passage {
  readonly place: SecretPlace;
  readonly text: string;
  /** For each line of the text, or for all of them, the index of the script line at which it begins. */
  readonly scriptLines?: readonly number[];
  /** It was never entered, so its last value may be incomplete. */
  readonly isDraft?: boolean;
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

/** The settings in JSON of any shape as `key=value`, with the contents of configs decoded. */
function settingsIn(value: unknown, key = ''): string[] {
  if (Array.isArray(value))
    return value.every((each) => typeof each === 'string')
      ? [value.join(' ')]
      : value.flatMap((each) => settingsIn(each));
  if (typeof value === 'object') return Object.entries(value ?? {}).flatMap(([name, each]) => settingsIn(each, name));
  if (typeof value !== 'string') return [];
  return [key === 'Data' ? decoded(value, atob) : key === '' ? value : `${key}=${value}`];
}

/** Data of any shape, such as an exercise or the results of a test. */
export const dataPassage = (data: unknown, source: SecretPlace['source'] = 'other'): Passage => ({
  place: { source },
  text: settingsIn(data).join('\n'),
});

/** A file, with the text that its commands decode from base64 in their place. */
export const filePassage = (path: string, content: string, host?: string): Passage => ({
  place: { source: 'file', path, ...(host !== undefined && { host }) },
  text: content
    .replaceAll('\r\n', '\n')
    .replace(/\becho ([\w+/=]+) \| base64 -d/g, (_, data: string) => decoded(data, atob).replaceAll('\n', ' ')),
});

function passageOf(input: Input): Passage | undefined {
  if (input.type === 'file.write') return filePassage(input.path, input.content, input.host);
  if (input.type === 'image.define') return dataPassage(input.behavior);
  if (input.type !== 'request') return undefined;
  const fields = `${input.url}&${input.form ?? ''}`.split(/[?&]/);
  return { place: { source: 'browser' }, text: fields.map((field) => decoded(field, decodeURIComponent)).join('\n') };
}

/** What a person may have put into a lab. Only pages run `exec` inputs, so those are left out. */
export function passagesIn({ header, lines }: Script): Passage[] {
  const passages: Passage[] = [];
  const { services, configs } = header.twin?.objects ?? {};
  if (header.twin) passages.push(dataPassage([services, configs], 'swarm'));
  const editors = new Map<string, LineEditor>();
  for (const [i, { input }] of lines.entries()) {
    const passage = passageOf(input);
    if (passage) passages.push({ ...passage, scriptLines: [i] });
    if (input.type !== 'terminal.input') continue;
    const editor = editors.get(input.terminal) ?? new LineEditor();
    editors.set(input.terminal, editor);
    editor.type(input.data, i);
  }
  for (const [terminal, { lines: typed }] of editors) {
    const place = { source: 'terminal', host: hostOf(terminal) } as const;
    const entered = typed.filter(({ isEntered }) => isEntered);
    const scriptLines = entered.map(({ line }) => line);
    passages.push({ place, text: entered.map(({ text }) => text).join('\n'), scriptLines });
    let before: typeof entered = [];
    for (const each of typed) {
      // A draft may be the answer to the prompt of a command before it.
      const context = [...before, each];
      if (each.isEntered) before = context.slice(-2);
      else {
        const text = context.map((part) => part.text).join('\n');
        passages.push({ place, text, scriptLines: context.map(({ line }) => line), isDraft: true });
      }
    }
  }
  return passages;
}
