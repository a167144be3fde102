import type { CommandRow, Family } from 'virtual:emulated';
import type { Plugin } from 'vite';
import { dockerCommands } from './docker-commands.ts';
import { loadVocabulary } from '../../src/course/taught/vocabulary.ts';
import type { Flag } from '../../src/emulator/docker/flags/declare.ts';
import { refused } from '../../src/emulator/docker/groups.ts';
import { shortcuts } from '../../src/emulator/docker/shortcuts.ts';
import coverage from '../../tests/conformance/course/coverage.json' with { type: 'json' };
import score from '../../tests/conformance/score.json' with { type: 'json' };

/* The commands and flags of the emulated `docker`, read from its own descriptions when the site is built. */

/** All commands of Docker's client by group. The groups of plugins and of older releases are last. */
export async function families(): Promise<Family[]> {
  const known: Record<string, CommandRow[]> = {};
  for (const { group, name: command, spec, flags, emulated } of await dockerCommands(29)) {
    const also = [...shortcuts].filter(([, [from, of]]) => from === group && of === command);
    const named = (list: readonly Flag[]): string[] => list.map(({ name: flag }) => `--${flag}`);
    (known[group] ??= []).push({
      path: ['docker', ...(group === '' ? [] : [group]), command].join(' '),
      also: also.map(([short]) => `docker ${short}`),
      about: spec.about,
      flags: named(flags.filter(({ note }) => note === '')),
      idle: named(flags.filter(({ effect }) => effect === 'none' || effect === 'unenforced')),
      refused: named(flags.filter(({ effect }) => effect === 'refused')),
      emulated,
    });
  }
  const rows = refused.map((name) => ({
    path: `docker ${name}`,
    also: [],
    about: '',
    flags: [],
    idle: [],
    refused: [],
    emulated: false,
  }));
  return [...Object.entries(known).map(([name, own]) => ({ name, rows: own })), { name: 'refused', rows }];
}

const name = 'virtual:emulated';

/**
 * Provides the module `virtual:emulated` to pages: the groups of commands, the steps of the course that were checked on a
 * real swarm, the stored conformance score (percent), and the names of all flags. It reads everything at once, because
 * the loader of the configuration no longer exists when the first page is built.
 */
export async function emulated(): Promise<Plugin> {
  const data = { families: await families(), coverage, score: score.loose, vocabulary: [...(await loadVocabulary())] };
  const code = Object.entries(data).map(([key, value]) => `export const ${key} = ${JSON.stringify(value)};\n`);
  return {
    name: 'swarmbox:emulated',
    resolveId: (id) => (id === name ? `\0${name}` : undefined),
    load: (id) => (id === `\0${name}` ? code.join('') : undefined),
  };
}
