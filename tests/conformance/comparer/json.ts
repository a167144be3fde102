/** Arrays that the engine or client fills from a Go map, in a random order. */
const fromMaps = /\.(Secrets|Configs|Networks|RemoteManagers|Peers)$/;

/** Numbers that grow with each change of the store, or belong to the machine. */
const unlike = /\.(Index|Pid|PID|MemoryBytes|MemTotal)$/;

type Mask = (text: string) => string;

const byText = (a: readonly string[], b: readonly string[]): number => (a.join() < b.join() ? -1 : 1);

/**
 * The values of a JSON text in their order, masked, one a line: `.Spec.Name = "web"`. `root` is the path of the whole text.
 * Undefined if the text is not JSON.
 */
export function readJson(text: string, root: string, mask: Mask): string[] | undefined {
  if (!/^\s*[[{]/.test(text)) return undefined;
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  return [`indented: ${/\n\s/.test(text)}`, ...leaves(value, root, mask)];
}

function leaves(value: unknown, path: string, mask: Mask): string[] {
  if (typeof value !== 'object' || value === null)
    return [`${path} = ${unlike.test(path) ? '<number>' : mask(JSON.stringify(value))}`];
  if (Array.isArray(value)) {
    const items = value.map((item) => leaves(item, '', mask));
    if (fromMaps.test(path)) items.sort(byText);
    return [`${path} has ${items.length}`, ...items.flatMap((item, i) => item.map((leaf) => `${path}.${i}${leaf}`))];
  }
  const entries = Object.entries(value);
  if (entries.length === 0) return [`${path} = {}`];
  const items = entries.map(([key, child]) => leaves(child, `${path}.${mask(key)}`, mask));
  // Keys are sorted, so their order is random if they are IDs.
  if (entries.some(([key]) => mask(key) !== key)) items.sort(byText);
  return items.flat();
}
