/**
 * The page's own exercise as JSON text: from an attribute, from inside the element, from a file, or made of the
 * attributes `hosts`, `engine`, `files`, `visitors` and `run`. Undefined where the lab shows a lesson or an incident.
 */
export async function ownExercise(element: HTMLElement): Promise<string | undefined> {
  const read = (name: string): string => element.getAttribute(name) ?? '';
  if (read('lesson') || read('incident')) return undefined;
  const inside = element.querySelector('script[type="application/json"]');
  const exercise = read('exercise') || inside?.textContent;
  if (exercise) return exercise;
  const src = read('src');
  if (src) {
    const response = await fetch(src).catch(() => undefined);
    const text = response?.ok ? await response.text() : '';
    if (!text) throw new Error(`${response?.url ?? src}: ${response?.status ?? 'no answer'}`);
    return text;
  }
  const [hosts, files, visitors, run] = [read('hosts'), read('files'), read('visitors').trim(), read('run')];
  const engine = read('engine').trim();
  const setup = [
    ...Object.entries(files ? (JSON.parse(files) as object) : {}).map(([file, content]) => ({
      file,
      content: content as unknown,
    })),
    ...(visitors ? [{ visitors: Number(visitors.replace(/^:/, '')) || visitors }] : []),
  ];
  return JSON.stringify({
    hosts: hosts.startsWith('{') ? (JSON.parse(hosts) as unknown) : Number(hosts) || 3,
    ...(engine && { engine: Number(engine) || engine }),
    ...(setup.length > 0 && { setup }),
    ...(run && { run: run.split('\n') }),
  });
}
