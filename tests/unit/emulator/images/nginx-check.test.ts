import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { FileSystem } from '../../../../src/emulator/host/index.ts';
import { check } from '../../../../src/emulator/images/nginx/check.ts';
import { BadConfiguration, parseConfiguration } from '../../../../src/emulator/images/nginx/config.ts';

const noFiles = { exists: () => false } as unknown as FileSystem;

it('accepts any directives in a server, or refuses them with a message', async () => {
  const name = fc.constantFrom('if', 'location', 'rewrite', 'set', 'listen', 'deny', 'return', 'include', 'gzip', 'x');
  const word = fc.constantFrom('(', ')', '($uri', '$uri)', '$x', '~', '=', '-f', '"["', '""', '80', 'on', '/a', '"');
  const directive = fc
    .tuple(name, fc.array(word, { maxLength: 4 }), fc.constantFrom(';', '{}', '}'))
    .map((parts) => parts.flat().join(' '));
  await fc.assert(
    fc.property(fc.array(directive, { maxLength: 2 }), (directives) => {
      try {
        check(parseConfiguration(noFiles, `http { server { ${directives.join('\n')} } }`, String), '1.29.3');
      } catch (error) {
        expect(error).toBeInstanceOf(BadConfiguration);
      }
    }),
    { seed: 1, numRuns: 300 },
  );
});
