import { z } from 'zod';
import type { StepData } from '../../lessons/formats/data.ts';
import { hasFile, type Folder } from '../files/folder.ts';
import type { Mistakes } from '../mistakes.ts';
import { labFile, openYaml } from './lab-file.ts';

const fileName = 'former-checks.yaml';

const schema = z.record(
  z.string(),
  z.array(z.strictObject({ version: z.int().min(1).max(98), checks: z.array(z.unknown()) })),
);

/** The checks by which work is graded that began before a step's checks were replaced, by the steps' IDs. */
export function readFormerChecks(
  folder: Folder,
  steps: ReadonlyMap<string, unknown>,
  hosts: readonly string[],
  mistakes: Mistakes,
): Map<string, StepData['formerChecks']> {
  if (!hasFile(folder, fileName)) return new Map();
  const { yaml, checks: reader } = labFile(openYaml(folder, fileName, mistakes), folder, hosts, mistakes);
  return new Map(
    Object.entries(yaml.read(schema) ?? {}).map(([id, versions]) => {
      if (!steps.has(id)) yaml.report([id], `There is no step "${id}".`);
      // No page lists them, so their IDs will do as their words.
      const texts = {
        words: (name: string) => ({ label: { en: name, ko: name }, unmet: undefined }),
        question: () => undefined,
      };
      const read = versions.map(({ version, checks }, i) => ({
        version,
        checks: reader.readGoal([id, i, 'checks'], checks, texts).map(({ call }) => call),
      }));
      return [id, read.toSorted((a, b) => a.version - b.version)];
    }),
  );
}
