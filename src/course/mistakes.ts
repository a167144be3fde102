/** Something that an author has to correct. */
export interface Mistake {
  /** The path as the author would type it. */
  readonly file: string;
  readonly line: number;
  readonly message: string;
}

export const warningLine = ({ file, line, message }: Mistake): string => `${file}:${line}: warning: ${message}`;

/** Lists a course's mistakes, one on each line, in the form that editors and terminals turn into links. */
export class CourseError extends Error {
  readonly mistakes: readonly Mistake[];
  /** The place that the error page of `npm run dev` shows. */
  readonly loc: { file: string; line: number; column: number } | undefined;

  constructor(mistakes: readonly Mistake[]) {
    super(mistakes.map(({ file, line, message }) => `${file}:${line}: ${message}`).join('\n'));
    this.name = 'CourseError';
    this.mistakes = mistakes;
    this.loc = mistakes[0] && { file: mistakes[0].file, line: mistakes[0].line, column: 0 };
  }
}

/** Collects mistakes, so that an author learns of several at once. */
export class Mistakes {
  readonly #found = new Map<string, Mistake>();
  readonly #matters: (mistake: Mistake) => boolean;

  /** @param matters which mistakes to keep */
  constructor(matters: (mistake: Mistake) => boolean = () => true) {
    this.#matters = matters;
  }

  add(mistake: Mistake): void {
    if (this.#matters(mistake)) this.#found.set(JSON.stringify(mistake), mistake);
  }

  /** In the order of their files and lines. */
  get all(): Mistake[] {
    return [...this.#found.values()].sort((a, b) => a.file.localeCompare(b.file) || a.line - b.line);
  }

  /** @throws CourseError if there are any mistakes */
  throwIfAny(): void {
    if (this.#found.size > 0) throw new CourseError(this.all);
  }
}
