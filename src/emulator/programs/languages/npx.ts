import type { Program } from '../../host/index.ts';
import { program, readOptions } from '../shared/options.ts';
import { helping } from './help.ts';
import { installTools } from './node-tools.ts';
import { standIn } from './stand-in.ts';
import { main as node } from './node.ts';

/** Runs a package's program, which is installed first if it is missing. */
export const main: Program = helping(
  program(function* (self) {
    // It never asks before it installs.
    const words = (yield* readOptions(self, '', { stop: true, inert: 'y|yes' })).operands;
    const [name = ''] = words;
    const places = [self.resolve('node_modules/.bin'), '/tmp/npx'];
    installTools(self, name, '/tmp/npx', node);
    const found = places.map((place) => `${place}/${name}`).find((path) => self.space.files.exists(path));
    if (found !== undefined && name !== '')
      return (yield* self.wait(self.spawn({ argv: [found, ...words.slice(1)] }))).code;
    return yield* standIn(self, { language: 'Node.js', name: `npx ${words.join(' ')}`, text: '' });
  }),
);
