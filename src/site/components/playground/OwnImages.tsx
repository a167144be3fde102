import type { JSX } from 'preact';
import type { OwnImage } from '../../../lab/index.ts';
import { ownProblem } from '../../../lab/own-images.ts';
import { fill } from '../../words/index.ts';
import type { PlaygroundWords } from '../../words/sections.ts';

/** The ways in which an image can fail, as the lab knows them. */
const failures = {
  never: {},
  atOnce: { exit: { status: 1 } },
  later: { exit: { status: 1, after: 60 } },
  errors: { answers: { '*': { status: 500, body: 'Internal Server Error\n' } } },
  // A day, which is longer than a lab runs.
  silent: { startsIn: 86_400 },
} as const satisfies Record<string, OwnImage>;

type Failure = keyof typeof failures;

/** An image as the form has it: texts that may still be wrong. */
export interface ImageRow {
  readonly name: string;
  readonly port: string;
  readonly startsIn: string;
  readonly fails: Failure;
}

const empty: ImageRow = { name: '', port: '', startsIn: '', fails: 'never' };

function behaviour({ port, startsIn, fails }: ImageRow): OwnImage {
  return {
    ...(port === '' ? {} : { port: Number(port) }),
    ...(startsIn === '' ? {} : { startsIn: Number(startsIn) }),
    ...failures[fails],
  };
}

const isSound = (row: ImageRow): boolean => ownProblem({ images: { [row.name.trim()]: behaviour(row) } }) === undefined;

/** The images as a lab's header has them; undefined where one of them is wrong. Rows without a name are left out. */
export function imagesFrom(rows: readonly ImageRow[]): Record<string, OwnImage> | undefined {
  const named = rows.filter(({ name }) => name.trim() !== '');
  if (!named.every(isSound)) return undefined;
  return Object.fromEntries(named.map((row) => [row.name.trim(), behaviour(row)]));
}

/** How the learner's own images behave. */
export function OwnImages(props: {
  rows: readonly ImageRow[];
  w: PlaygroundWords;
  onChange: (rows: readonly ImageRow[]) => void;
}): JSX.Element {
  const { rows, w, onChange } = props;
  const change = (i: number, changes: Partial<ImageRow>): void =>
    onChange(rows.map((row, n) => (n === i ? { ...row, ...changes } : row)));
  return (
    <fieldset>
      <legend>{w.images}</legend>
      <small>{w.imagesNote}</small>
      {rows.map((row, i) => {
        const isWrong = row.name.trim() !== '' && !isSound(row);
        return (
          <div class="image" key={i}>
            <label>
              <span>{w.image}</span>
              <input
                class="mono"
                placeholder="registry.mycorp.com/team/app"
                spellcheck={false}
                autocapitalize="none"
                value={row.name}
                aria-invalid={isWrong}
                onInput={(event) => change(i, { name: event.currentTarget.value })}
              />
            </label>
            <label>
              <span>{w.port}</span>
              <input
                type="number"
                min={1}
                max={65_535}
                value={row.port}
                onInput={(event) => change(i, { port: event.currentTarget.value })}
              />
            </label>
            <label>
              <span>{w.startsIn}</span>
              <input
                type="number"
                min={0}
                max={3_600}
                value={row.startsIn}
                onInput={(event) => change(i, { startsIn: event.currentTarget.value })}
              />
            </label>
            <label>
              <span>{w.fails}</span>
              <select
                value={row.fails}
                onChange={(event) => change(i, { fails: event.currentTarget.value as Failure })}
              >
                {(Object.keys(failures) as Failure[]).map((each) => (
                  <option key={each} value={each}>
                    {w.failures[each]}
                  </option>
                ))}
              </select>
            </label>
            <button type="button" class="btn s quiet" onClick={() => onChange(rows.filter((_, n) => n !== i))}>
              {fill(w.removeImage, { name: row.name || w.image })}
            </button>
            {isWrong && (
              <small class="mistake" role="alert">
                {w.wrongImage}
              </small>
            )}
          </div>
        );
      })}
      <button type="button" class="btn s" onClick={() => onChange([...rows, empty])}>
        {w.addImage}
      </button>
    </fieldset>
  );
}
