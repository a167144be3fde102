import { basename } from 'node:path';
import type { MarkdownBlock } from '../../../blocks/markdown/find-blocks.ts';
import { namesIn } from '../../../blocks/page.ts';
import { nearest } from '../../../text/nearest.ts';
import type { Result } from '../model/runner.ts';

/** Where a page has the first line of a file's content. */
interface Origin {
  readonly page: string;
  readonly line: number;
}

/** Docker's complaints about the syntax or the schema of a stack file. They don't name the file. */
const badStackFile = /^yaml: |^(?:services|networks|volumes|secrets|configs)[. ]|Additional property /m;
const changesFile = /\bsed\b.* -i|>|\b(?:tee|cp|mv|rm)\b/;

const filesIn = (text: string): string[] => [...new Set(namesIn(text).map((path) => basename(path)))];

/** The file that a block or a command has saved, and the index of its first line in the block. */
function savedBy({ command, typed }: Result): { name: string; index: number } | undefined {
  if (!command || command.file) return { name: basename(typed), index: command?.sampleLine ?? 0 };
  const [first = ''] = command.text.split('\n');
  const [, path] = /(?:(?<![>\d])> *|\btee +)["']?([\w./~-]+\.\w+)/.exec(first) ?? [];
  return path && /\b(?:cat|tee)\b.*<</.test(first) ? { name: basename(path), index: command.line + 1 } : undefined;
}

/** The files that the pages have saved so far, so that a failure can point to the block with the mistake. */
export class SavedFiles {
  /** By the file's name, without its folder. */
  readonly #origins = new Map<string, Origin>();

  /** Takes each result that has passed, in order. */
  add(result: Result, page: string, source: MarkdownBlock): void {
    const saved = savedBy(result);
    if (saved) this.#origins.set(saved.name, { page, line: source.start + saved.index + 1 });
    // After an edit, the mistake may not be in the block, and the lines may have moved.
    else if (changesFile.test(result.typed)) for (const name of filesIn(result.typed)) this.#origins.delete(name);
  }

  /** Suggests a saved file whose name is nearly that of a missing one. */
  similarTo(missing: string): string | undefined {
    const name = nearest(basename(missing), [...this.#origins.keys()]);
    if (name === undefined || name === basename(missing)) return undefined;
    const { page, line } = this.#origins.get(name)!;
    return `Did you mean ${name}, which is saved at ${page}:${line}?`;
  }

  /** Says where the pages have the stack files that Docker has refused. */
  locateError({ typed, output }: Result): string[] {
    if (!badStackFile.test(output)) return [];
    const names = filesIn(typed).filter((name) => /\.ya?ml$/.test(name));
    // With several files, there's no telling which one the number refers to.
    const [, number] = (names.length === 1 && /^(?:yaml:| ) line (\d+): /m.exec(output)) || [];
    return names.flatMap((name) => {
      const origin = this.#origins.get(name);
      if (!origin) return [];
      return number === undefined
        ? `${name} is saved at ${origin.page}:${origin.line}.`
        : `Line ${number} of ${name} is at ${origin.page}:${origin.line + Number(number) - 1}.`;
    });
  }
}
