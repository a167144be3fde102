import * as z from 'zod/mini';
import { signal } from '@preact/signals';
import type { FolderContent, ScriptLine } from '../../lab/index.ts';
import { read } from '../../validation/read.ts';
import { firstHost } from '../../lessons/model/actions.ts';
import type { Action, Lesson } from '../../lessons/model/schema.ts';
import { filesKey } from '../../client/storage/progress-store.ts';
import type { SafeStore } from '../storage/safe-store.ts';

/** The text of each file in a project's folder, by its path from there. */
export type ProjectFiles = Readonly<Record<string, string>>;

const stored = z.object({ files: z.record(z.string(), z.string()) });

const declinedKey = (project: string): string => `${filesKey(project)}:declined`;

/** Carries a learner's files from one project to the next. */
export class OwnFiles {
  /** Why the files that passed aren't kept. */
  readonly problem = signal<'tooLarge' | 'notKept' | undefined>(undefined);
  readonly #lesson: Lesson;
  readonly #store: SafeStore;
  readonly #passed;
  #isDeclined: boolean | undefined;

  constructor(lesson: Lesson, store: SafeStore) {
    this.#lesson = lesson;
    this.#store = store;
    this.#passed = signal(this.#read(lesson.id));
  }

  /** The files with which the learner last passed this project. */
  get passed(): ProjectFiles | undefined {
    return this.#passed.value;
  }

  /** The files with which the learner passed the project that this one continues. */
  get inherited(): ProjectFiles | undefined {
    const earlier = this.#lesson.project?.continues;
    return earlier === undefined ? undefined : this.#read(earlier);
  }

  /** Keeps files for the next project, or sets `problem`. */
  keep(files: FolderContent): void {
    if (files === 'too large') return void (this.problem.value = 'tooLarge');
    const isStored = this.#store.writeJson(filesKey(this.#lesson.id), { version: 1, files });
    this.problem.value = isStored ? undefined : 'notKept';
    this.#passed.value = files;
  }

  /** Decides whose files new labs start with. */
  startWith(whose: 'own' | 'provided'): void {
    this.#isDeclined = whose === 'provided';
    this.#store.writeText(declinedKey(this.#lesson.id), String(this.#isDeclined));
  }

  /** The set-up of a new lab: the lesson's, with the learner's files in place of the author's. */
  setup(original: readonly Action[]): readonly Action[] {
    const own = this.#writes();
    if (own.length === 0 || (this.#isDeclined ?? this.#store.readText(declinedKey(this.#lesson.id)) === 'true'))
      return original;
    const isReplaced = (action: Action): boolean =>
      typeof action === 'object' &&
      'path' in action &&
      action.host === own[0]!.host &&
      action.path.startsWith(this.#prefix);
    return [...own, ...original.filter((action) => !isReplaced(action))];
  }

  /** Whether a lab began with the inherited files. */
  areIn(lines: readonly ScriptLine[]): boolean {
    const own = this.#writes();
    const isWritten = ({ path, content }: (typeof own)[number]): boolean =>
      lines.some(({ input }) => input.type === 'file.write' && input.path === path && input.content === content);
    return own.length > 0 && own.every(isWritten);
  }

  #read(project: string): ProjectFiles | undefined {
    return read(stored, this.#store.readJson(filesKey(project)))?.files;
  }

  get #prefix(): string {
    return `${this.#lesson.project?.folder ?? ''}/`;
  }

  #writes(): Extract<Action, { type: 'file.write' }>[] {
    const host = firstHost(this.#lesson);
    return Object.entries(this.inherited ?? {}).map(([name, content]) => ({
      type: 'file.write',
      host,
      path: this.#prefix + name,
      content,
    }));
  }
}
