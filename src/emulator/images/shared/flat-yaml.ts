/**
 * The settings of a YAML file by their paths: `http.tls.key`. Reads the part of YAML that configuration files use: nested
 * maps with plain values, `[a, b]` and lists. Keys are in lower case, since most servers ignore case.
 */
export function flatYaml(text: string): Map<string, string> {
  const found = new Map<string, string>();
  const path: { readonly indent: number; readonly key: string }[] = [];
  const name = (): string => path.map((each) => each.key).join('.');
  for (const line of text.split('\n')) {
    const [, blank = '', dash, key, value = ''] =
      /^(\s*)(- +)?(?:(["']?[\w.@/-]+["']?):(?=\s|$))?\s*(.*)$/.exec(line.replace(/(^|\s)#.*$/, '').trimEnd()) ?? [];
    if (key === undefined && dash === undefined) continue;
    const indent = blank.length + (dash ? 1 : 0);
    while (path.length > 0 && (path.at(-1)?.indent ?? 0) >= indent) path.pop();
    const plain = value.replace(/^(["'])(.*)\1$/, '$2').replace(/^\[(.*)\]$/, '$1');
    if (key === undefined) {
      found.set(name(), [found.get(name()), plain].filter(Boolean).join(','));
      continue;
    }
    path.push({ indent, key: key.replace(/["']/g, '').toLowerCase() });
    found.set(name(), plain);
  }
  return found;
}
