/*
 * Monaco with the parts that a stack file needs. Its index would bring every language and service: 13 MB. None of these
 * parts needs a worker.
 */
// Monaco's feature `suggest` contains only the inline proposals, not the list.
import 'monaco-editor/editor/contrib/suggest/browser/suggestController';
import 'monaco-editor/features/bracketMatching/register';
import 'monaco-editor/features/clipboard/register';
import 'monaco-editor/features/codicon/register';
import 'monaco-editor/features/comment/register';
import 'monaco-editor/features/contextmenu/register';
import 'monaco-editor/features/cursorUndo/register';
import 'monaco-editor/features/find/register';
import 'monaco-editor/features/folding/register';
import 'monaco-editor/features/gotoError/register';
import 'monaco-editor/features/hover/register';
import 'monaco-editor/features/indentation/register';
import 'monaco-editor/features/linesOperations/register';
import 'monaco-editor/features/multicursor/register';
import 'monaco-editor/features/quickCommand/register';
import 'monaco-editor/features/toggleTabFocusMode/register';
import 'monaco-editor/features/wordOperations/register';
import * as dockerfile from 'monaco-editor/languages/definitions/dockerfile/dockerfile';
import * as ini from 'monaco-editor/languages/definitions/ini/ini';
import * as shell from 'monaco-editor/languages/definitions/shell/shell';
import * as yaml from 'monaco-editor/languages/definitions/yaml/yaml';
import { loader } from '@monaco-editor/react';
import * as monaco from 'monaco-editor/editor';

// By default, the package would load the editor from a CDN.
loader.config({ monaco });

// Monaco's own `register` modules would fetch each grammar later, and never try again if the network is down then.
for (const [id, { conf, language }] of Object.entries({ dockerfile, ini, shell, yaml })) {
  monaco.languages.register({ id });
  monaco.languages.setLanguageConfiguration(id, conf);
  monaco.languages.setMonarchTokensProvider(id, language);
}

/** The language of a file, by its name. */
export function languageOf(path: string): string {
  const name = path.slice(path.lastIndexOf('/') + 1).toLowerCase();
  // JSON is valid YAML.
  if (/\.(ya?ml|json)$/.test(name)) return 'yaml';
  if (/^dockerfile|\.dockerfile$/.test(name)) return 'dockerfile';
  if (/\.(sh|bash)$|^\.(bashrc|profile)$/.test(name)) return 'shell';
  return /\.(ini|cfg|conf|toml|env)$/.test(name) ? 'ini' : 'plaintext';
}

/** The name of the Monaco theme with the page's colours. It is defined again when the page turns light or dark. */
export const pageTheme = 'page';

function defineTheme(): void {
  const root = document.documentElement;
  const style = getComputedStyle(root);
  const token = (name: string): string => style.getPropertyValue(`--${name}`).trim();
  const rule = (scope: string, name: string): monaco.editor.ITokenThemeRule => ({
    token: scope,
    foreground: token(name).slice(1),
  });
  monaco.editor.defineTheme(pageTheme, {
    base: root.dataset['theme'] === 'dark' ? 'vs-dark' : 'vs',
    inherit: true,
    rules: [
      rule('', 'ink'),
      rule('type', 'ansi-blue'),
      rule('string', 'ansi-green'),
      rule('string.yaml', 'ansi-green'),
      rule('number', 'ansi-cyan'),
      rule('keyword', 'ansi-magenta'),
      rule('comment', 'ink-3'),
    ],
    colors: {
      'editor.background': token('term-bg'),
      'editor.foreground': token('ink'),
      'editor.lineHighlightBackground': token('surface-2'),
      'editor.selectionBackground': token('term-selection'),
      'editorCursor.foreground': token('term-cursor'),
      'editorLineNumber.foreground': token('ink-3'),
      'editorLineNumber.activeForeground': token('ink'),
      'editorError.foreground': token('st-failed'),
      'editorWidget.background': token('surface'),
      'editorWidget.foreground': token('ink'),
      'editorWidget.border': token('line-strong'),
      'editorHoverWidget.background': token('surface'),
      'editorSuggestWidget.background': token('surface'),
      'editorSuggestWidget.foreground': token('ink'),
      'editorSuggestWidget.selectedBackground': token('accent-soft'),
      'editorSuggestWidget.selectedForeground': token('ink'),
      'editorSuggestWidget.highlightForeground': token('accent'),
      'editorSuggestWidget.focusHighlightForeground': token('accent'),
      'list.hoverBackground': token('surface-2'),
      'list.hoverForeground': token('ink'),
      'quickInputList.focusBackground': token('accent-soft'),
      'quickInputList.focusForeground': token('ink'),
      'input.background': token('surface'),
      'input.foreground': token('ink'),
      'input.border': token('line-strong'),
      focusBorder: token('focus'),
    },
  });
}

defineTheme();
new MutationObserver(defineTheme).observe(document.documentElement, { attributeFilter: ['data-theme'] });

export { monaco };
