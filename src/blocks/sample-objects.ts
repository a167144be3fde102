import type { ContainerView } from '../lab/index.ts';
import { leadingDocker } from '../shell/invocations.ts';
import type { ClusterView } from './cluster-view.ts';
import { commandsOf, type Page } from './commands.ts';
import type { BlockCommand } from './page.ts';

/* Finds the lab's counterpart of something that a command names by an ID from its author's cluster. */

/** The ID of a container, node, service or task, short or whole, or the name of a task's container, which ends with one. */
const objectId =
  /(?<=\s)(?:[\w-]+\.\w+\.[\da-z]{25}|(?=[a-z]*\d)(?=\d*[a-z])(?:[\da-f]{12}|(?=\w*\d[a-z])[\da-z]{12}|[\da-f]{64}|[\da-z]{25}))(?=\s|$)/g;

/** People type only the first digits of a container's ID. `db1` is more likely to be a name, and `100` a flag's value. */
const idStart = /^(?![a-f]+\d?$|db|\d+$)[\da-f]{3,11}$/;

/** The IDs in a command that nothing in the lab has. */
export function foreignIds(text: string, view: ClusterView): string[] {
  const { name: command, operands: [start = ''] = [] } = leadingDocker(text) ?? {};
  if (command === undefined || /\b(?:create|run|join|login)\b/.test(command)) return [];
  const ids = text.match(objectId) ?? [];
  const known = ids.length > 0 ? JSON.stringify(view) : '';
  const isForeign =
    /^(?:exec|logs|stop|kill|rm|(?:container )?inspect)$/.test(command) &&
    idStart.test(start) &&
    !Object.values(view.containers).some(({ id, name }) => name === start || id.startsWith(start));
  return [...ids.filter((id) => !known.includes(id)), ...(isForeign ? [start] : [])];
}

/** The words of the sample's row that begins with an ID. */
const rowOf = (id: string, page: Page): string[] =>
  commandsOf(page)
    .flatMap(({ sample }) => sample.map((row) => row.trim().split(/\s+/)))
    .find(([first = '', second]) => second !== undefined && first.startsWith(id.slice(0, 12))) ?? [];

/** The running containers of the same service, or of the same name. */
export function containersLike(id: string, page: Page, { containers }: ClusterView): ContainerView[] {
  const [service] = (id.includes('.') ? id : (rowOf(id, page).at(-1) ?? '')).split('.');
  return Object.values(containers).filter(({ name, state }) => state === 'running' && name.split('.')[0] === service);
}

/** The name that a sample shows beside an ID, if the lab has something of that name. */
export function nameBeside(id: string, page: Page, { hosts, swarm }: ClusterView): string | undefined {
  const { services = {}, networks = {}, secrets = {}, configs = {} } = swarm ?? {};
  const known = Object.values({ ...hosts, ...services, ...networks, ...secrets, ...configs }).map(({ name }) => name);
  return rowOf(id, page)
    .slice(1, 3)
    .find((word) => known.includes(word));
}

/** The latest service whose name Docker made up, in place of a name like `dreamy_jemison` that nothing on the page creates. */
export function unnamedService(name: string, page: Page, { swarm }: ClusterView): string | undefined {
  const services = Object.values(swarm?.services ?? {});
  const creating = commandsOf(page)
    .flatMap(({ text }) => (/\b(?:create|deploy)\b/.test(text) ? text : []))
    .join(' ');
  const isGiven = (each: string): boolean => creating.includes(each.split('_')[0]!);
  return isGiven(name) || services.some((each) => each.name === name)
    ? undefined
    : services.findLast((each) => !isGiven(each.name))?.name;
}

/** A service whose container a sample of `docker ps` shows, and the hosts that run it instead of this one. */
export function serviceElsewhere(
  { text, sample }: BlockCommand,
  host: string,
  { containers }: ClusterView,
): { service: string; hosts: string[] } | undefined {
  if (!leadingDocker(text, 'ps')) return undefined;
  const running = Object.values(containers).filter(({ state, taskId }) => state === 'running' && taskId);
  const services = sample.flatMap((row) => /(?<!\S)([\w-]+)\.\w+\.[\da-z]{25}\b/.exec(row)?.[1] ?? []);
  return services
    .map((service) => {
      const hosts = running.filter(({ name }) => name.startsWith(`${service}.`)).map((each) => each.host);
      return { service, hosts: [...new Set(hosts)].sort() };
    })
    .find(({ hosts }) => hosts.length > 0 && !hosts.includes(host));
}
