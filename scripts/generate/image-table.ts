/*
 * Makes the emulator's table of public images from data/images.json: `node scripts/generate/image-table.ts`. It keeps what the emulator
 * uses, in the form in which it uses it.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import type { Difference, Facts } from '../../src/emulator/images/hub/facts.ts';
import { entryProblems } from './image-entry.ts';

/** An entry of data/images.json; data/README.md explains the fields. */
interface Entry extends Omit<Facts, 'differs' | 'needs' | 'read' | 'also'> {
  readonly name: string;
  readonly also?: readonly string[];
  readonly confidence: string;
  readonly needs?: readonly {
    readonly anyOf?: readonly string[];
    readonly exit?: number;
    readonly says?: string;
    readonly when?: string;
    readonly checked?: boolean;
  }[];
  readonly differs?: readonly (Omit<Difference, 'of' | 'with' | 'without'> & {
    readonly of: string;
    readonly tools?: string;
    readonly says?: string;
  })[];
}

const source = 'data/images.json';
export const target = 'src/emulator/images/hub/table.json';

/**
 * Converts a difference to the form that the emulator applies: `of` is a limit for older versions, a major version, or
 * a variant.
 */
function differenceOf({ of, tools = '', says: _, ...rest }: NonNullable<Entry['differs']>[number]): Difference[] {
  if (!/^(<?\d+(\.\d+)*|[a-z]+(-[a-z]+)*)$/.test(of)) return [];
  const parts = tools.split(',').map((part) => part.trim());
  const lacks = parts.flatMap((part) => /^no ([\w ]+)$/.exec(part)?.[1]?.split(' ') ?? []);
  // In `no curl, wget, git`, all of the listed programs are missing.
  const missing = parts[0]?.startsWith('no ') ? parts.flatMap((part) => part.replace(/^no /, '').split(' ')) : lacks;
  const there = /^no |no shell/.test(tools)
    ? []
    : (/^[\w ]+?(?= (?:is|are) there| of |$)/.exec(tools)?.[0] ?? '').split(' ');
  const found: Difference = {
    of,
    ...rest,
    ...(there.some((name) => name !== '') ? { with: there } : {}),
    ...(missing.length > 0 ? { without: missing } : {}),
  };
  return Object.keys(found).length > 1 ? [found] : [];
}

/** Only variables and files that the image's own start script requires. */
const needsOf = (needs: Entry['needs'] = []): NonNullable<Facts['needs']> =>
  needs.flatMap(({ anyOf = [], exit, says = '', when = 'empty data folder', checked }) =>
    checked &&
    exit !== undefined &&
    anyOf.length > 0 &&
    when === 'empty data folder' &&
    anyOf.every((name) => /^([A-Z][A-Z0-9_]+(=\w+)?|file \/\S+)$/.test(name))
      ? [{ anyOf, exit, says }]
      : [],
  );

/**
 * Builds the text of the table, one image a line.
 *
 * @throws Error that names the image and the field of each mistake
 */
export function table(text = readFileSync(source, 'utf8')): string {
  const entries = JSON.parse(text) as Entry[];
  const repeated = entries.filter(({ name }, i) => entries.findIndex((other) => other.name === name) < i);
  const problems = [...entryProblems(entries), ...repeated.map(({ name }) => `${name}: is listed twice`)];
  if (problems.length > 0) throw new Error(`${source} has mistakes:\n${problems.join('\n')}`);
  const lines = entries.map(({ name, confidence, needs, differs = [], also, ...entry }) => {
    const wanted = needsOf(needs);
    const differences = differs.flatMap(differenceOf);
    const kept = [
      'about',
      'tags',
      'latest',
      'ports',
      'listens',
      'entrypoint',
      'cmd',
      'env',
      'volumes',
      'workdir',
      'user',
    ];
    const more = ['holds', 'stopSignal', 'healthcheck', 'base', 'tools', 'ends', 'sizeMB'];
    const facts = {
      ...(also ? { also } : {}),
      ...Object.fromEntries(Object.entries(entry).filter(([key]) => [...kept, ...more].includes(key))),
      ...(wanted.length > 0 ? { needs: wanted } : {}),
      ...(differences.length > 0 ? { differs: differences } : {}),
      ...(/Dockerfile/.test(confidence) ? { read: true } : {}),
    };
    return `${JSON.stringify(name)}:${JSON.stringify(facts)}`;
  });
  return `{\n${lines.join(',\n')}\n}\n`;
}

if (process.argv[1]?.endsWith('image-table.ts'))
  try {
    writeFileSync(target, table());
  } catch (error) {
    console.error((error as Error).message);
    process.exitCode = 1;
  }
