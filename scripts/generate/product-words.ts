/* Lists the words in the emulator's tables, so that pages can recognize them without loading the emulator. */
import { writeFileSync } from 'node:fs';
import { synopses } from '../../src/emulator/bash/builtins/synopses.ts';
import { catalogue as hub } from '../../src/emulator/images/hub/facts.ts';
import { catalogue } from '../../src/emulator/images/index.ts';
import { programs } from '../../src/emulator/programs/all.ts';
import { dockerCommands } from './docker-commands.ts';

export const target = 'src/sharing/private/product-words.json';

const listOf = (names: readonly string[]): string[] =>
  [...new Set(names.flatMap((name) => name.toLowerCase().match(/[a-z\d][\w.-]{2,}/g) ?? []))].sort();

/** The commands of `docker`, and everything else: its flags, the programs and the official images. */
export async function productWords(): Promise<{ docker: string; others: string }> {
  const commands = await dockerCommands(29);
  const docker = commands.flatMap(({ group, name, spec }) => [group, name, ...(spec.aliases ?? [])]);
  const others = [
    ...commands.flatMap(({ flags }) => flags.map(({ name }) => name)),
    ...Object.keys(programs),
    ...synopses.keys(),
    ...catalogue().map(({ repository }) => repository),
    ...[...hub.keys()].filter((name) => !name.includes('/')),
  ];
  return { docker: [...new Set(docker)].sort().join(' ').trim(), others: listOf(others).join(' ') };
}

if (import.meta.main) writeFileSync(target, `${JSON.stringify(await productWords(), undefined, 2)}\n`);
