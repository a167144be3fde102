import { z } from 'zod';
import type { Text } from '../../i18n/text.ts';
import { isPlain } from '../../lab/script/guards.ts';
import type { StepData } from '../../lessons/formats/data.ts';
import { hasFile, type Folder } from '../files/folder.ts';
import type { Mistakes } from '../mistakes.ts';
import { labFile, openYaml } from './lab-file.ts';
import { text, textOf } from './text-entry.ts';

const fileName = 'former-checks.yaml';

const schema = z.record(
  z.string(),
  z.array(
    z.strictObject({
      version: z.int().min(1).max(98),
      words: z.record(z.string(), text).optional(),
      checks: z.array(z.unknown()),
    }),
  ),
);

const titled = z.object({ drill: z.object({ events: z.array(z.object({ title: text })) }) });

/** A check whose ID has no words is described by its own goal, or a drill by its first event. */
function withLabel(check: unknown, labels: Map<string, Text>, edition: string | undefined): unknown {
  if (!isPlain(check) || !('id' in check) || labels.has(String(check['id']))) return check;
  const { id, ...rest } = check;
  if (!('drill' in check)) return rest;
  labels.set(String(id), textOf(titled.safeParse(check).data?.drill.events[0]?.title ?? String(id), edition));
  return check;
}

/** The checks by which work is graded that began before a step's checks were replaced, by the steps' IDs. */
export function readFormerChecks(
  folder: Folder,
  steps: ReadonlyMap<string, unknown>,
  hosts: readonly string[],
  mistakes: Mistakes,
  edition: string | undefined,
): Map<string, StepData['formerChecks']> {
  if (!hasFile(folder, fileName)) return new Map();
  const { yaml, checks: reader } = labFile(openYaml(folder, fileName, mistakes), folder, hosts, mistakes);
  return new Map(
    Object.entries(yaml.read(schema) ?? {}).map(([id, versions]) => {
      if (!steps.has(id)) yaml.report([id], `There is no step "${id}".`);
      const read = versions.map(({ version, words = {}, checks }, i) => {
        const labels = new Map(Object.entries(words).map(([name, entry]) => [name, textOf(entry, edition)]));
        const given = checks.map((check) => withLabel(check, labels, edition));
        const texts = {
          words: (name: string) => ({ label: labels.get(name)!, isEvent: true }),
          question: () => undefined,
        };
        return { version, checks: reader.readGoal([id, i, 'checks'], given, texts).map(({ call }) => call) };
      });
      return [id, read.toSorted((a, b) => a.version - b.version)];
    }),
  );
}
