import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { parseReference } from '../../../../src/emulator/engine/images/reference.ts';
import { hub } from '../../../../src/emulator/images/hub/index.ts';
import { advertised } from '../../../../src/emulator/internet/repositories.ts';

interface Advertised {
  readonly branches: Readonly<Record<string, { readonly files: Readonly<Record<string, string>> }>>;
}

const ask = (name: string) => advertised(`/${name}.git/info/refs?service=git-upload-pack`);

/** The repositories in the error for an unknown one. */
const names = String(ask('nobody/nothing')?.body).match(/[\w.-]+\/[\w-]+(\.\w+)?/g) ?? [];

/** The images in its Dockerfiles and Compose files, except those that it builds itself. */
function imagesOf(files: Readonly<Record<string, string>>): string[] {
  return Object.entries(files).flatMap(([path, text]) => {
    if (path.endsWith('Dockerfile')) return [...text.matchAll(/^FROM (\S+)/gm)].map(([, name = '']) => name);
    if (!/\.ya?ml$/.test(path)) return [];
    const { services = {} } = parse(text) as { services?: Record<string, { image?: string; build?: string }> };
    return Object.values(services).flatMap(({ image, build }) => (image === undefined || build ? [] : [image]));
  });
}

it('an unknown repository is refused in one line that lists those that there are', () => {
  expect(names.length).toBeGreaterThan(10);
  expect(names).toContain('jpetazzo/container.training');
  expect(ask('nobody/nothing')?.status).toBe(404);
  expect(ask('nobody/nothing')?.body).not.toContain('\n');
});

describe.each(names)('%s', (name) => {
  const branches = Object.entries((ask(name)!.body as Advertised).branches);

  it('says in the README of every branch that it is a stand-in', () => {
    for (const [, { files }] of branches)
      expect(files['README.md']).toMatch(
        new RegExp(`^# ${name}\n\nA small stand-in for the repository of this name, written for Swarmbox\\.\n`),
      );
  });

  it('names only images that can be pulled', () => {
    for (const [branch, { files }] of branches)
      for (const image of imagesOf(files)) {
        const { name: repository, tag = 'latest' } = parseReference(image) ?? { name: '' };
        expect(hub.find(repository, tag), `${image} on ${branch}`).toBeDefined();
      }
  });
});
