import { signal } from '@preact/signals';
import { EncodingError } from '../../../../text/text-file.ts';
import type { RosterOutcome } from '../../model/people.ts';
import { hasNames } from '../../model/roster/columns.ts';
import type { LegacyEncoding } from '../../model/roster/encodings.ts';
import { maxRosterBytes, RosterError } from '../../model/roster/error.ts';
import { proposeLayouts, type Layout } from '../../model/roster/layout.ts';
import type { Roster } from '../../model/roster/read.ts';
import type { Sheet } from '../../model/roster/sheet.ts';
import type { ClassConnection } from '../../model/server-connection.ts';

/** Reading workbooks takes code that the rest of the board doesn't need. */
const loadReader = () => import('../../model/roster/read.ts');

/** A roster between being read and being imported. */
export class RosterDraft {
  readonly source = signal<{ readonly sheets: readonly Sheet[]; readonly layouts: readonly Layout[] } | undefined>(
    undefined,
  );
  /** Always belongs to the current layouts, so it's undefined while the server is being asked. */
  readonly preview = signal<(Roster & { readonly outcomes: readonly RosterOutcome[] }) | undefined>(undefined);
  /** The positions of the people whom the teacher has unticked. */
  readonly leftOut = signal<readonly number[]>([]);
  /** Set for a file that isn't Unicode. Nothing is read from it until the teacher has chosen its encoding. */
  readonly legacy = signal<{ readonly file: Blob; readonly encoding?: LegacyEncoding } | undefined>(undefined);
  readonly failure = signal<unknown>(undefined);
  readonly #request: ClassConnection['post'];
  #changes = 0;

  /** @param request posts as the class's teacher */
  constructor(request: ClassConnection['post']) {
    this.#request = request;
  }

  /** What the teacher has to choose before there can be a preview. */
  get question(): 'whichEncoding' | 'whichSheet' | 'whichColumn' | undefined {
    if (this.legacy.value && !this.legacy.value.encoding) return 'whichEncoding';
    const included = this.source.value?.layouts.filter(({ isIncluded }) => isIncluded);
    if (included?.length === 0) return 'whichSheet';
    return included?.some(({ columns }) => !hasNames(columns)) ? 'whichColumn' : undefined;
  }

  ticked<T>(all: readonly T[]): T[] {
    return all.filter((_, i) => !this.leftOut.value.includes(i));
  }

  clear(): void {
    this.#reset();
    this.source.value = this.legacy.value = undefined;
  }

  async open(file: Blob, encoding?: LegacyEncoding): Promise<void> {
    this.clear();
    if (encoding) this.legacy.value = { file, encoding };
    const change = this.#changes;
    try {
      if (file.size > maxRosterBytes) throw new RosterError('tooLarge');
      const sheets = await (await loadReader()).readSheets(new Uint8Array(await file.arrayBuffer()), encoding);
      if (change === this.#changes) await this.#show(sheets, proposeLayouts(sheets));
    } catch (error) {
      if (change !== this.#changes) return;
      if (error instanceof EncodingError) this.legacy.value = { file };
      else this.failure.value = error;
    }
  }

  setLayout(sheet: number, layout: Layout): Promise<void> {
    const { sheets, layouts } = this.source.peek()!;
    return this.#show(sheets, layouts.with(sheet, layout));
  }

  /** Imports the ticked people. */
  import({ people }: Roster): Promise<RosterOutcome[]> {
    return this.#request('roster', { people: this.ticked(people), preview: false });
  }

  #reset(): void {
    this.#changes++;
    this.preview.value = this.failure.value = undefined;
    this.leftOut.value = [];
  }

  async #show(sheets: readonly Sheet[], layouts: readonly Layout[]): Promise<void> {
    this.#reset();
    this.source.value = { sheets, layouts };
    if (this.question) return;
    const change = this.#changes;
    try {
      const roster = (await loadReader()).rosterIn(sheets, layouts);
      const outcomes = await this.#request<RosterOutcome[]>('roster', { people: roster.people, preview: true });
      if (change === this.#changes) this.preview.value = { ...roster, outcomes };
    } catch (error) {
      if (change === this.#changes) this.failure.value = error;
    }
  }
}
