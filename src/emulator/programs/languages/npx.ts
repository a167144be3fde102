import type { Program } from '../../host/index.ts';
import { helping } from './help.ts';
import { installTools } from './node-tools.ts';
import { standIn } from './stand-in.ts';
import { main as node } from './node.ts';

/** Runs a package's program, which is installed first if it is missing. */
export const main: Program = helping(function* (self) {
  const words = self.argv.slice(1).filter((word, i) => i > 0 || !word.startsWith('-'));
  const [name = ''] = words;
  const places = [self.resolve('node_modules/.bin'), '/tmp/npx'];
  installTools(self, name, '/tmp/npx', node);
  const found = places.map((place) => `${place}/${name}`).find((path) => self.space.files.exists(path));
  if (found !== undefined && name !== '')
    return (yield* self.wait(self.spawn({ argv: [found, ...words.slice(1)] }))).code;
  return yield* standIn(self, { language: 'Node.js', name: `npx ${words.join(' ')}`, text: '' });
});
