import type { z } from 'zod';
import type { Topology } from '../../lab/index.ts';
import { allOf, type CheckCall } from '../../lessons/checks/index.ts';
import type { LessonBuilder } from '../../lessons/formats/data.ts';
import type { Predicate } from '../../lessons/checks/predicate.ts';
import type { Action, Expectation, NearMiss } from '../../lessons/model/schema.ts';
import { hasFile, type Folder } from '../files/folder.ts';
import { labFile, openYaml, type LabFile } from '../lab/lab-file.ts';
import type { NearMissEntry } from '../lab/schemas.ts';
import { Mistakes } from '../mistakes.ts';
import type { Path } from '../files/yaml-file.ts';

type ClaimEntry = { run: string; host?: string | undefined } & Partial<Record<keyof Expectation, unknown>>;

/** The `tests.yaml` of a lesson or challenge, which learners' pages never load. */
export class TestFile {
  readonly #mistakes = new Mistakes();
  readonly #lab: LabFile;
  readonly #builder: LessonBuilder;

  /** Undefined if the folder has no tests. */
  static open(folder: Folder, topology: Topology, builder: LessonBuilder): TestFile | undefined {
    return hasFile(folder, 'tests.yaml') ? new TestFile(folder, topology, builder) : undefined;
  }

  private constructor(folder: Folder, { hosts }: Topology, builder: LessonBuilder) {
    const names = hosts.map(({ name }) => name);
    this.#lab = labFile(openYaml(folder, 'tests.yaml', this.#mistakes), folder, names, this.#mistakes);
    this.#builder = builder;
  }

  /**
   * Checks the file against its schema, and passes its content to `convert`.
   * @throws CourseError
   */
  read<T, Result>(schema: z.ZodType<T>, convert: (content: T) => Result): Result {
    const content = this.#lab.yaml.read(schema);
    if (content === undefined) this.#mistakes.throwIfAny();
    const result = convert(content!);
    this.#mistakes.throwIfAny();
    return result;
  }

  report(path: Path, message: string): void {
    this.#lab.yaml.report(path, message);
  }

  actions(path: Path, values: readonly unknown[]): Action[] {
    return this.#builder.actions(this.#lab.actions.read(path, values));
  }

  claims(path: Path, entries: readonly ClaimEntry[]): Expectation[] {
    return entries.map(
      ({ run, host, ...claim }, i) =>
        ({ run: this.#lab.actions.command([...path, i], { run, host }), ...claim }) as Expectation,
    );
  }

  /** @param checks the checks that a near miss may leave unmet */
  nearMisses(
    path: Path,
    entries: readonly NearMissEntry[],
    checks: readonly Predicate[],
    checksById: ReadonlyMap<string, CheckCall>,
  ): NearMiss[] {
    return entries.map(({ actions, unmet, message, diagnosis }, i) => {
      const at = [...path, i, 'unmet'];
      const call = typeof unmet === 'string' ? checksById.get(unmet) : allOf(this.#lab.checks.read(at, unmet));
      const name = call ? this.#builder.check(call).name : '';
      if (!checks.some((check) => check.name === name))
        this.report(at, '"unmet" must repeat one condition from the checks in lab.yaml, or be the id of one.');
      return {
        actions: this.actions([...path, i, 'actions'], actions),
        unmet: name,
        ...(message && { message: { en: message.en, ko: message.ko ?? message.en } }),
        ...(diagnosis !== undefined && { diagnosis }),
      };
    });
  }
}
