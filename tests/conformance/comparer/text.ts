import { free, ordered, withoutSlots, type Answer, type Block, type Context } from './block.ts';

/** Progress lines, which `docker` repeats until all tasks run. Only the last state of each is compared. */
const progress = /^(overall progress|job progress|active tasks|\d+\/\d+|<[^>]*id[^>]*>)(?=:)|^(verify: Waiting)/;
const progressEnd = /^(verify: Service|job complete)/;
/** Commands that print the records of a DNS answer, or the volumes in a Go map, in a random order. */
const unordered = /\b(nslookup|volume prune|system df -v)\b/;
/** Lines for each entry of a Go map, in a random order. */
const ofMap = /^(Creating|Updating|Removing) (service|network|secret|config)\b|^tmpfs on \/run\/secrets\b/;

export function readText(text: string, context: Context): Answer {
  const lines = context
    .mask(text)
    .replace(/(?<=^ Runtimes: ).*/gm, (names) => names.split(' ').sort().join(' '))
    .replace(/(?<= has active endpoints \().*(?=\))/g, (endpoints) => endpoints.split(', ').sort().join(', '))
    .split('\n')
    .map((line) => line.trimEnd().replace(/\t/g, ' ').replace(/ {2,}/g, '  '));
  const answer: Answer = { lines: [], blocks: [] };
  const isStack = /\bstack deploy\b/.test(context.command);
  const isUnordered = unordered.test(context.command);
  const namesContainers = /\bdocker (ps|container ls|events)\b/.test(context.command);
  for (const waited of untilSteady(lines)) {
    answer.lines.push(...waited);
    const isState = (line: string): boolean => progress.test(line) || progressEnd.test(line);
    for (const line of waited.filter((line) => line !== '' && !isState(line)))
      add(answer.blocks, isUnordered ? 'entries' : (ofMap.exec(line)?.[0] ?? ''), [
        namesContainers ? withoutSlots(line) : line,
      ]);
    const states = waited.filter((line) => isState(line) && !(context.interrupted && progress.test(line)));
    // The client waits for a stack's services in the order of a Go map.
    if (states.length > 0) add(answer.blocks, isStack ? 'waits' : '', states.sort());
  }
  return { lines: answer.lines, blocks: answer.blocks };
}

/** Divides the lines into groups: each wait for tasks, with its output, is one group. */
function untilSteady(lines: string[]): string[][] {
  const groups: string[][] = [[]];
  for (const line of lines) {
    const state = progress.exec(line)?.[0];
    const group = groups.at(-1)!;
    const before = state ? group.findIndex((other) => progress.exec(other)?.[0] === state) : -1;
    if (before >= 0) group[before] = line;
    else group.push(line);
    if (progressEnd.test(line)) groups.push([]);
  }
  return groups;
}

const kinds = new WeakMap<Block, string>();

/**
 * Adds a part to the last block if that has the same kind. The parts of a kind are in any order; those without a kind
 * keep their order.
 */
function add(blocks: Block[], kind: string, part: string[]): void {
  const last = blocks.at(-1);
  if (last && kinds.get(last) === kind) last.parts.push(part);
  else {
    const block = kind ? free([part]) : ordered(part);
    kinds.set(block, kind);
    blocks.push(block);
  }
}
