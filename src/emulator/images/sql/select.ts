import { aggregateOf } from './aggregates.ts';
import { isNumeric, NAME, parts, SqlError, unquoted, type Cell, type Column, type Table } from './model.ts';
import { compare, placeOf, whereOf, type Row } from './rows.ts';
import type { Session, Statement } from './session.ts';

/* SELECT, from one table or from none. */

/** A column of the result. */
interface Output {
  readonly name: string;
  /** The name that MySQL gives it. */
  readonly written: string;
  readonly column: Column;
  /** Its place in the table; undefined for an aggregate. */
  readonly at?: number;
  /** Its value for a group of rows. In a query without groups, each row is one. */
  readonly valueIn: (rows: readonly Row[]) => Cell;
}

const number: Column = { name: '', type: 'numeric' };

function columnAt({ columns }: Table, at: number): Output {
  const column = columns[at]!;
  return { name: column.name, written: column.name, column, at, valueIn: ([row]) => row?.[at] ?? null };
}

function outputOf(session: Session, table: Table, text: string): Output {
  const [, expression, alias] = /^(?!distinct )([\w`"]+|\w+ ?\([^()]*\)) (?:as )?([\w`"]+)$/i.exec(text) ?? [];
  if (expression && alias) {
    const written = alias.replace(/[`"]/g, '');
    return {
      ...outputOf(session, table, expression),
      name: written === alias ? alias.toLowerCase() : written,
      written,
    };
  }
  const [, word, distinct, argument = ''] =
    /^(count|sum|avg|min|max) ?\( ?(distinct )?(\*|[\w`"]+) ?\)$/i.exec(text) ?? [];
  if (word === undefined) return columnAt(table, placeOf(session, table, text));
  const name = word.toLowerCase();
  if (name === 'count' && /^[*\d]/.test(argument))
    return { name, written: text, column: number, valueIn: (rows) => rows.length };
  const at = placeOf(session, table, argument);
  const column = table.columns[at]!;
  const aggregate = aggregateOf(session.dialect, name, column);
  return {
    name,
    written: text,
    column: name === 'min' || name === 'max' ? column : number,
    valueIn(rows) {
      const values = rows.map((row) => row[at] ?? null).filter((value) => value !== null);
      return aggregate(distinct ? [...new Set(values)] : values);
    },
  };
}

/** Throws if a column may have several values in one group. */
function checkGrouped(session: Session, name: string, table: Table, outputs: Output[], keys: Output[]): void {
  const isKey = (column: string): boolean => keys.some((key) => key.column.name === column);
  if (table.keys.some(({ kind, columns }) => kind === 'PRIMARY KEY' && columns.every(isKey))) return;
  const loose = outputs.find(({ at, column }) => at !== undefined && !isKey(column.name));
  if (!loose) return;
  const full = `${name}.${loose.column.name}`;
  const expression = `#${outputs.indexOf(loose) + 1} of SELECT list`;
  const contains = `contains nonaggregated column '${session.database}.${full}'`;
  const problem =
    keys.length === 0
      ? `1140 (42000): In aggregated query without GROUP BY, expression ${expression} ${contains}`
      : `1055 (42000): Expression ${expression} is not in GROUP BY clause and ${contains} which is not functionally dependent on columns in GROUP BY clause`;
  throw session.invalid(
    `column "${full}" must appear in the GROUP BY clause or be used in an aggregate function`,
    `${problem}; this is incompatible with sql_mode=only_full_group_by`,
  );
}

function groupsOf(rows: Row[], keys: readonly Output[]): Row[][] {
  if (keys.length === 0) return [rows];
  const groups = new Map<string, Row[]>();
  for (const row of rows) {
    const key = JSON.stringify(keys.map(({ valueIn }) => valueIn([row])));
    if (groups.has(key)) groups.get(key)!.push(row);
    else groups.set(key, [row]);
  }
  return [...groups.values()];
}

export const selectStatements: readonly Statement[] = [
  [
    new RegExp(
      `^select (.*?) from ${NAME}(?: where (.*?))?(?: group by (.*?))?(?: order by (\\S+?)( desc| asc)?)?(?: limit (\\d+))?$`,
      'i',
    ),
    (session, [what = '', name = '', where, grouping, order, direction, limit]) => {
      const table = session.table(name, 'SELECT');
      const rows = table.rows.filter(whereOf(session, table, where));
      const outputs =
        what === '*'
          ? table.columns.map((_, at) => columnAt(table, at))
          : parts(what).map((text) => outputOf(session, table, text));
      /** An output by its number or name, or another expression. */
      const meant = (text: string): Output => {
        if (text.includes(' ')) throw new SqlError('beyond', text);
        const named = outputs.find((output) => output.name.toLowerCase() === unquoted(text));
        return outputs[Number(text) - 1] ?? named ?? outputOf(session, table, text);
      };
      const keys = grouping === undefined ? [] : parts(grouping).map(meant);
      const sorter = order === undefined ? undefined : meant(order);
      const used = sorter ? [...outputs, sorter] : outputs;
      const isGrouped = keys.length > 0 || used.some(({ at }) => at === undefined);
      if (isGrouped) checkGrouped(session, session.locate(name)[1], table, keys.length > 0 ? used : outputs, keys);
      let groups = isGrouped ? groupsOf(rows, keys) : rows.map((row) => [row]);
      if (sorter) {
        const sign = /desc/i.test(direction ?? '') ? -1 : 1;
        // NULL comes last in PostgreSQL, and first in MySQL.
        const rank = (cell: Cell): number => (cell !== null ? 0 : session.dialect === 'mysql' ? -1 : 1);
        groups = groups
          .map((group) => [sorter.valueIn(group), group] as const)
          .sort(([a], [b]) => sign * (rank(a) - rank(b) || compare(sorter.column, a, b)))
          .map(([, group]) => group);
      }
      return {
        columns: outputs.map((output) => output.name),
        expressions: outputs.map(({ written }) => written),
        numbers: outputs.map(({ column }) => isNumeric(column)),
        rows: groups
          .slice(0, limit === undefined ? undefined : Number(limit))
          .map((group) => outputs.map(({ valueIn }) => valueIn(group))),
      };
    },
  ],
  [
    /^select (.*)$/i,
    (session, [what = '']) => {
      if (/ from /i.test(what)) throw new SqlError('beyond', what);
      const texts = parts(what);
      return {
        columns: texts.map((text) => /^([a-z_@]+)(\(\))?$/i.exec(text)?.[1]?.toLowerCase() ?? '?column?'),
        expressions: texts.map((text) => session.unmask(text)),
        rows: [texts.map((text) => session.valueOf(text))],
      };
    },
  ],
];
