import { free, ordered, withoutSlots, type Answer, type Context } from './block.ts';
import { maskInstallation } from './installation.ts';
import { readJson } from './json.ts';
import { screen } from './screen.ts';
import { readTable } from './tables.ts';
import { readLogs, readTaskLines, readTaskTable } from './tasks.ts';
import { readText } from './text.ts';
import { areSorted } from './ages.ts';

export function readAnswer(text: string, context: Context): Answer {
  const { mask } = context;
  // A command substitution does not determine the kind of output.
  const command = context.command.replace(/\$\([^)]*\)/g, '');
  const shown = /\x1b\[/.test(text) ? screen(text) : text.replace(/\r/g, '');
  // The index of a version grows with each change of the store, including those that only depend on time.
  const clean = /\{\{\.Version\.Index\}\}['"]/.test(command) ? shown.replace(/\b[1-9]\d*$/gm, '<index>') : shown;
  if (/\b(service|stack|node) ps\b/.test(command) && clean !== '')
    return readTaskTable(clean, context) ?? readTaskLines(clean, context);
  if (/\bservice logs\b/.test(command)) return readLogs(clean, context);
  const root = /\{\{json ([.\w]+)\}\}/.exec(command)?.[1] ?? '';
  const json = readJson(maskInstallation(clean), root === '.' ? '' : root, mask);
  if (json) return { lines: json, blocks: [ordered(numberNetworks(json))] };
  return readList(clean, context) ?? readText(clean, context);
}

/**
 * Numbers the subnets in the order in which the answer lists them, because a stack's networks are created in a random
 * order, which determines their subnets and VXLAN numbers. Also removes the slots from the names of containers.
 */
function numberNetworks(lines: readonly string[]): string[] {
  const subnets: string[] = [];
  return lines.map((line) =>
    withoutSlots(line)
      .replace(/\b10\.\d+\.\d+(?=\.)/g, (subnet) => {
        if (!subnets.includes(subnet)) subnets.push(subnet);
        return `<subnet ${subnets.indexOf(subnet)}>`;
      })
      .replace(/(?<=vxlanid_list = ")\d+/, '<number>'),
  );
}

/** Names of containers that belong to tasks. These are created at the same time, in a random order. */
const ofTask = /\.<[^>]*id[^>]*>$/;

/** Reads a list of objects. Its order is free if it depends on random names, or on images of the same age. */
function readList(text: string, { mask, situation }: Context): Answer | undefined {
  const table = readTable(text);
  if (!table) return undefined;
  const [id, name, created] = [/ID$/, /NAMES?$/, /^CREATED$/].map((title) =>
    table.header.findIndex((column) => title.test(column)),
  ) as [number, number, number];
  const cells = table.rows.map((row) => row.map((cell, i) => mask(cell, i === id)));
  const rows = cells.map((row) => row.join(' | '));
  const title = table.header.join(' | ');
  const isFree =
    cells.some((row) => /^<(random name|container)>$/.test(row[name] ?? '')) ||
    (table.header[0] === 'REPOSITORY' && new Set(cells.map((row) => row[created])).size === 1);
  if (isFree)
    return { lines: [title, ...rows], blocks: [ordered([title]), free(rows.map((row) => [withoutSlots(row)]))] };
  const blocks = [ordered([title])];
  const manager = situation.elected ? table.header.indexOf('MANAGER STATUS') : -1;
  if (manager >= 0)
    blocks.push(
      ordered([
        `managers: ${cells
          .map((row) => row[manager])
          .sort()
          .join(' ')}`,
      ]),
    );
  for (const cell of cells) {
    const row = cell
      .map((part, n) => (n === manager ? part.replace(/^(Leader|Reachable)$/, '<manager>') : withoutSlots(part)))
      .join(' | ');
    const last = blocks.at(-1)!;
    const isTask = ofTask.test(cell[name] ?? '');
    if (isTask === last.free) last.parts.push([row]);
    else blocks.push(isTask ? free([[row]]) : ordered([row]));
  }
  if (created >= 0) blocks.push(ordered([`newest first: ${areSorted(cells.map((row) => row[created]!))}`]));
  return { lines: [title, ...rows], blocks };
}
