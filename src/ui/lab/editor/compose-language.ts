import { deprecated, unsupported } from '../../../lab/rules/compose-files.ts';
import { isKey, keyIn, suggestionsAt, type Suggestion } from './compose-keys.ts';
import { problemsIn } from './compose-problems.ts';
import { namesBelow, placeIn } from './yaml-place.ts';
import { composeWords } from '../../words/sections/compose.ts';
import { lookUp, type Locale } from '../../words/index.ts';
import { monaco } from './monaco.ts';
import type { ShownFault } from './text-editor.ts';

/* Monaco's support for Compose files: completion, help and errors. */

type Model = monaco.editor.ITextModel;

/** Other YAML files, such as configuration of programs, have other keys. */
const isCompose = (model: Model): boolean => {
  const name = model.uri.path.slice(model.uri.path.lastIndexOf('/') + 1);
  if (!/\.ya?ml$/.test(name)) return false;
  // Other formats have a `version` too, such as the registry's 0.1.
  const text = model.getValue();
  return /compose|stack/.test(name) || /^(services\s*:|version\s*:\s*["']?[23]\b)/m.test(text) || !/^\w+:/m.test(text);
};

/** The help for a key, as Markdown. */
function helpFor(path: readonly string[], locale: Locale): string {
  const { keys, ignored } = composeWords[locale];
  const help = lookUp(keys, keyIn(keys, path) ?? '') ?? '';
  const name = path.at(-1) ?? '';
  const isIgnored = path.length === 3 && path[0] === 'services' && (unsupported.includes(name) || name in deprecated);
  return isIgnored ? `${help}\n\n${ignored}` : help;
}

const kinds: Readonly<Record<Suggestion['is'], monaco.languages.CompletionItemKind>> = {
  key: monaco.languages.CompletionItemKind.Property,
  value: monaco.languages.CompletionItemKind.Value,
  name: monaco.languages.CompletionItemKind.Reference,
};

/** The first line of a help text, without its marks. */
const plain = (help: string): string => help.split('\n')[0]!.replaceAll('`', '');

/** Text that completion inserts after a key; Monaco indents new lines like the first. */
const endings = { value: ': ', map: ':\n  ', list: ':\n  - ' } as const;

/** Offers completion and help for Compose files, in the page's language. Returns a function that stops it. */
export function startComposeLanguage(locale: Locale): () => void {
  const completion = monaco.languages.registerCompletionItemProvider('yaml', {
    triggerCharacters: [' '],
    provideCompletionItems: (model, position) => {
      const lines = model.getLinesContent();
      const place = isCompose(model) ? placeIn(lines, position.lineNumber - 1, position.column - 1) : undefined;
      if (!place) return { suggestions: [] };
      const end = model.getWordAtPosition(position)?.endColumn ?? position.column;
      const range = new monaco.Range(position.lineNumber, place.column + 1, position.lineNumber, end);
      const hasValue = /^\s*:/.test(lines[position.lineNumber - 1]!.slice(end - 1));
      return {
        suggestions: suggestionsAt(place, (section) => namesBelow(lines, section)).map((each, i) => ({
          label: { label: each.text, ...(each.is === 'key' && { description: plain(helpFor(each.path, locale)) }) },
          kind: kinds[each.is],
          insertText: each.text + (each.then && !hasValue ? (place.flow ? ': ' : endings[each.then]) : ''),
          // Sort by the order of the format.
          sortText: String(i).padStart(3, '0'),
          range,
          ...(each.is === 'key' && {
            documentation: { value: helpFor(each.path, locale) },
            command: { id: 'editor.action.triggerSuggest', title: '' },
          }),
        })),
      };
    },
  });
  const help = monaco.languages.registerHoverProvider('yaml', {
    provideHover: (model, position) => {
      const word = model.getWordAtPosition(position);
      if (!word || !isCompose(model)) return null;
      const place = placeIn(model.getLinesContent(), position.lineNumber - 1, word.endColumn - 1);
      const path = [...(place?.path ?? []), word.word];
      if (place?.word !== word.word || !isKey(path)) return null;
      return { contents: [{ value: `**${word.word}**` }, { value: helpFor(path, locale) }] };
    },
  });
  return () => {
    completion.dispose();
    help.dispose();
  };
}

/** Milliseconds without a key after which a text is checked. */
const pause = 400;

/**
 * Marks the file's problems while it is edited.
 *
 * @param onCheck called with the first fault after each check
 * @returns a function that stops it
 */
export function markFaults(
  editor: monaco.editor.ICodeEditor,
  locale: Locale,
  onCheck: (first: ShownFault | undefined) => void,
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const check = (): void => {
    const model = editor.getModel();
    if (!model) return;
    const position = editor.getPosition();
    const cursor = position ? model.getOffsetAt(position) : undefined;
    const problems = isCompose(model) ? problemsIn(model.getValue(), composeWords[locale].advice, cursor) : [];
    const markers = problems.map(({ message, from, to, isWarning }) => {
      const [start, end] = [model.getPositionAt(from), model.getPositionAt(to)];
      return {
        startLineNumber: start.lineNumber,
        startColumn: start.column,
        endLineNumber: end.lineNumber,
        endColumn: end.column,
        message,
        ...(!isWarning && { source: 'docker stack deploy' }),
        severity: isWarning ? monaco.MarkerSeverity.Warning : monaco.MarkerSeverity.Error,
      };
    });
    monaco.editor.setModelMarkers(model, 'compose', markers);
    const [first] = markers;
    onCheck(first && { line: first.startLineNumber, message: first.message });
  };
  const checkSoon = (): void => {
    clearTimeout(timer);
    timer = setTimeout(check, pause);
  };
  check();
  const listeners = [
    editor.onDidChangeModelContent(checkSoon),
    editor.onDidChangeCursorPosition(checkSoon),
    editor.onDidChangeModel(check),
  ];
  return () => {
    clearTimeout(timer);
    for (const each of listeners) each.dispose();
  };
}
