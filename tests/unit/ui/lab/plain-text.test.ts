import { expect, test } from 'vitest';
import { withPlainSigns, withPlainSpaces } from '../../../../src/ui/lab/terminal/plain-text.ts';

test('spaces of web pages become those of a shell', () => {
  expect(withPlainSpaces('docker\u00a0service\u3000ls\u200b')).toBe('docker service ls');
  expect(withPlainSpaces('echo “따옴표”\r\n')).toBe('echo “따옴표”\r\n');
});

test('a phone’s quotes, dashes and dots become those that were typed', () => {
  expect(withPlainSigns('docker service create —name web –-replicas 2 -e ‘A=1’ “nginx”…')).toBe(
    `docker service create --name web --replicas 2 -e 'A=1' "nginx"...`,
  );
});
