import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { withMinifiedScripts } from '../../../src/site/build/minify-inline-scripts.ts';

const inline = (code: string): string => `<script is:inline data-id={id}>\n${code}\n</script>`;

test('an inline script loses its comments, and keeps its strings and its scope', () => {
  const minified = withMinifiedScripts(
    inline('  // Why.\n  {\n    const text = "  <i>" + seen.length;\n    seen.push(text, text);\n  }'),
  );
  expect(minified).not.toMatch(/Why|text|\n/);
  const code = /^<script is:inline data-id=\{id\}>(.*)<\/script>$/.exec(minified)![1]!;
  const seen: string[] = [];
  runInNewContext(`${code};${code}`, { seen });
  expect(seen).toEqual(['  <i>0', '  <i>0', '  <i>2', '  <i>2']);
});

test.each([
  '<script is:inline set:html={data} />',
  '<script is:inline src="/a.js"></script>',
  '<script is:inline type="application/json">\n  { "a": 1 }\n</script>',
])('other scripts stay as they are: %s', (other) => {
  const component = `${other}\n<script>\n  start();\n</script>`;
  expect(withMinifiedScripts(component)).toBe(component);
});

test('a syntax error stops the build', () => {
  expect(() => withMinifiedScripts(inline('if ('))).toThrow('syntax error');
});
