import { expect, it } from 'vitest';
import { withPublishedNames } from '../../../src/cli/published-names.ts';

const published = (text: string): string => withPublishedNames(text, '@team/box', 'https://code.example/team/box');

it.each([
  ["import { createLab } from 'swarmbox';", "import { createLab } from '@team/box';"],
  ["from 'swarmbox/embed'", "from '@team/box/embed'"],
  ['node_modules/swarmbox/scripts/swarmbox.mjs', 'node_modules/@team/box/scripts/swarmbox.mjs'],
  ['../swarmbox/swarmbox-2.0.0.tgz', '../swarmbox/team-box-2.0.0.tgz'],
  ['--allow-build="swarmbox@$ADDRESS"', '--allow-build="@team/box@$ADDRESS"'],
  ['add swarmbox@git+https://git.example/you/swarmbox.git', 'add @team/box@git+https://code.example/team/box.git'],
  ['["https://git.example/you/**"]', '["https://code.example/team/**"]'],
])('names the published package in %s', (text, expected) => expect(published(text)).toBe(expected));

it.each([
  'npx --no -- swarmbox lab',
  'node_modules/.bin/swarmbox',
  '/swarmbox/embed/v1/embed.js',
  'postgres://swarmbox@db',
])('leaves %s as it is', (text) => expect(published(text)).toBe(text));
