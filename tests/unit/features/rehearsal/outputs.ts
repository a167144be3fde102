import { rehearse, type Rehearsal, type RehearsalInput } from '../../../../src/features/rehearsal/model/index.ts';
import { annotationsOf } from '../../../../src/features/rehearsal/model/report/annotations.ts';
import { jsonOf } from '../../../../src/features/rehearsal/model/report/json.ts';
import { markdownOf } from '../../../../src/features/rehearsal/model/report/markdown.ts';
import { textOf } from '../../../../src/features/rehearsal/model/report/text.ts';
import { oneHost } from './stacks.ts';

export interface Reported {
  readonly rehearsal: Rehearsal;
  /** The report in all its forms, with the early results that a terminal prints and the scripts' decoded configs. */
  readonly output: string;
}

export async function reported(input: Omit<RehearsalInput, 'name'>): Promise<Reported> {
  const forms: string[] = [];
  const onChanges = (...early: readonly unknown[]): void => void forms.push(JSON.stringify(early));
  const rehearsal = await rehearse({ name: 'shop', onlyChanges: true, ...oneHost, onChanges, ...input });
  const configs = Object.values(rehearsal.scripts).flatMap(({ header }) => header.twin?.objects.configs ?? []);
  forms.push(
    textOf(rehearsal),
    textOf(rehearsal, { all: true }),
    annotationsOf(rehearsal, { all: true }),
    markdownOf(rehearsal),
    jsonOf(rehearsal),
    markdownOf(rehearsal, { language: 'ko', all: true }),
    ...configs.map(({ Spec }) => atob(Spec.Data ?? '')),
  );
  return { rehearsal, output: forms.join('\n') };
}

/** Every value that a test expects to be hidden contains a marker, which starts with `zq9`. */
export const markersIn = (text: string): string[] => [...new Set(text.match(/zq9[a-z\d-]*/gi))].sort();
