import type { RecordedStep } from '../recorded-steps.ts';

/** The address of the folder with the page's recorded steps, if it has any. */
export const recordedFolder = (): string | undefined =>
  document.querySelector<HTMLLinkElement>('link[rel="swarmbox-recorded"]')?.href;

/** Resolves to undefined if the file is missing or damaged, and offline. */
export async function loadRecordedStep(folder: string, step: string): Promise<RecordedStep | undefined> {
  try {
    const response = await fetch(new URL(`${step}.json`, folder));
    return response.ok ? (((await response.json()) as RecordedStep | null) ?? undefined) : undefined;
  } catch {
    return undefined;
  }
}
