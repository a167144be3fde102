import type { Host, Unit } from '../../host/index.ts';
import { NotEmulated } from '../shared/options.ts';
import { failure, lines, UNIT_TYPES } from './common.ts';
import { descriptionOf, fileStateOf, listOf, matching, stateOf, type Given } from './units.ts';

const statesOf = (options: Given): string[] => [
  ...listOf(options, 'state'),
  ...(options.has('failed') ? ['failed'] : []),
];

const hasLegend = (options: Given): boolean => !options.last('no-legend', 'q');

/** The units that pass the patterns, `--type` and `--state`. */
function select(host: Host, options: Given, states: (unit: Unit) => readonly string[]): Unit[] {
  const [types, wanted] = [listOf(options, 't'), statesOf(options)];
  if ([...types, ...wanted].includes('help')) throw new NotEmulated('the list of types and states');
  if (options.value('o')?.startsWith('json')) throw new NotEmulated('a list as JSON');
  const odd = types.find((type) => !UNIT_TYPES.includes(type));
  if (odd !== undefined)
    throw failure(`Unknown unit type or load state '${odd}'.\nUse -t help to see a list of allowed values.`);
  return matching(host, options.operands.slice(1))
    .filter(({ id }) => types.length === 0 || types.some((type) => id.endsWith(`.${type}`)))
    .filter((unit) => wanted.length === 0 || states(unit).some((state) => wanted.includes(state)));
}

function table(
  options: Given,
  head: readonly string[],
  body: readonly (readonly string[])[],
  legend: readonly string[],
): string {
  const rows = hasLegend(options) ? [head, ...body] : body;
  const widths = head.map((_, n) => Math.max(...rows.map((row) => row[n]!.length)));
  const text = rows.map((row) =>
    row
      .map((cell, n) => cell.padEnd(widths[n]!))
      .join(' ')
      .trimEnd(),
  );
  return lines(hasLegend(options) ? [...text, ...legend] : text);
}

const COLUMNS = `
LOAD   = Reflects whether the unit definition was properly loaded.
ACTIVE = The high-level unit activation state, i.e. generalization of SUB.
SUB    = The low-level unit activation state, values depend on unit type.`;

export function listUnits(host: Host, options: Given): string {
  const states = (unit: Unit): string[] => [unit.loadState, ...stateOf(unit)];
  const byState = statesOf(options).length > 0;
  const from = options.has('plain') ? 1 : 0;
  const type = ({ id }: Unit): number => UNIT_TYPES.findIndex((each) => id.endsWith(each));
  const rows = select(host, options, states)
    .filter((unit) => byState || options.has('a') || !states(unit).includes('inactive'))
    .sort((a, b) => type(a) - type(b))
    .map((unit) => {
      const mark = unit.loadState !== 'loaded' || states(unit).includes('failed') ? '●' : ' ';
      return [mark, unit.id, ...states(unit), descriptionOf(unit)].slice(from);
    });
  const more = `${options.has('a') ? '' : ' Pass --all to see loaded but inactive units, too.'}\nTo show all installed unit files use 'systemctl list-unit-files'.`;
  const legend = [...(rows.length > 0 ? [COLUMNS] : []), `${rows.length} loaded units listed.${byState ? '' : more}`];
  return table(options, [' ', 'UNIT', 'LOAD', 'ACTIVE', 'SUB', 'DESCRIPTION'].slice(from), rows, legend);
}

export function listUnitFiles(host: Host, options: Given): readonly [text: string, status: number] {
  const rows = select(host, options, (unit) => [fileStateOf(unit)]).map((unit) => [
    unit.id,
    fileStateOf(unit),
    'enabled',
  ]);
  return [
    table(options, ['UNIT FILE', 'STATE', 'PRESET'], rows, ['', `${rows.length} unit files listed.`]),
    rows.length > 0 ? 0 : 1,
  ];
}
