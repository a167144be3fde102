/*
 * Translates the predicates of lessons into shell conditions that a manager can evaluate, on a real swarm and in the
 * emulator alike. A predicate is identified by its name, which holds its function and arguments: `conv(web,3)`.
 */

export interface Condition {
  /** Succeeds while the predicate holds. */
  command: string;
  /** For how many seconds it has to hold. */
  lasting?: number;
}

const testOperators: Readonly<Record<string, string>> = {
  '=': '-eq',
  '!=': '-ne',
  '<': '-lt',
  '<=': '-le',
  '>': '-gt',
  '>=': '-ge',
};

/** Compares the number of lines of `list` that match `pattern` with a bound such as `>=2`. */
function count(list: string, pattern: string, bound: string): string {
  const [, operator = '', n = ''] = /^(\D+)(\d+)$/.exec(bound) ?? [];
  return `[ $(${list} | grep -cE '${pattern}') ${testOperators[operator]} ${n} ]`;
}

const has = (list: string, pattern: string): string => `${list} | grep -qE '${pattern}'`;
const lacks = (list: string, pattern: string): string => count(list, pattern, '=0');

const nodes = (format: string): string => `docker node ls --format '${format}'`;
const services = (format: string): string => `docker service ls --format '${format}'`;
const inspect = (service: string, format: string): string => `docker service inspect -f '${format}' ${service}`;
const tasks = (service: string, format: string): string =>
  `docker service ps --no-trunc -f desired-state=running --format '${format}' ${service}`;
const states = (service: string): string => tasks(service, '{{.CurrentState}}');
const updateStatus = (service: string): string => inspect(service, '{{json .UpdateStatus}}');
const notUpdating = (service: string): string => lacks(updateStatus(service), '"(updating|rollback_started)"');

/** Counts tasks rather than reading `docker service ls`, which includes those of nodes that are down. */
function converged(service: string, replicas?: string): string {
  const enough = replicas ? `n == ${replicas}` : 'n > 0';
  return `${states(service)} | awk '/^Running/ { n++ } END { exit !(n == NR && ${enough}) }' && ${notUpdating(service)}`;
}

const nodeIs = (host: string, state: string): string =>
  has(nodes('{{.Hostname}} {{.Status}} {{.Availability}}'), `^${host} .*${state[0]!.toUpperCase()}${state.slice(1)}`);

/** By the name of the predicate, in which `X` stands for an argument, `N` for a number and `B` for a bound: `>=2`. */
const translations: Readonly<Record<string, (...args: string[]) => string | Condition>> = {
  'conv(X)': converged,
  'conv(X,N)': converged,
  // A restored swarm lists the tasks of lost nodes as running until it has replaced them.
  'alive(X,N)': (service, n) => `${lacks(nodes('{{.Status}}'), 'Unknown')} && ${converged(service, n)}`,
  'stable(X,Ns)': (service, seconds) => ({ command: converged(service), lasting: Number(seconds) }),
  'up(X,N)': (stack, n) => count(services('{{.Name}} {{.Replicas}}'), `^${stack}_[^ ]* ([1-9][0-9]*)/\\1`, `>=${n}`),
  '!svc(X)': (service) => lacks(services('{{.Name}}'), `^${service}$`),
  'running(X)B': (service, bound) => count(states(service), '^Running', bound),
  'enough(X,N)': (service, n) => `${converged(service)} && ${count(states(service), '^Running', `>=${n}`)}`,
  'pending(X)': (service) => has(tasks(service, '{{.CurrentState}} {{.Error}}'), '^Pending.*no suitable node'),
  'on(X,X)B': (service, host, bound) => count(tasks(service, '{{.Node}} {{.CurrentState}}'), `^${host} Running`, bound),
  'img(X,X)': (service, image) => `! ${tasks(service, '{{.Image}}')} | grep -qvF '${image}'`,
  'slots(X,X)B': (service, image, bound) =>
    count(`docker service ps --format '{{.Name}} {{.Image}}' ${service} | sort -u`, ` ${image}$`, bound),
  'hist(X,failed)B': (service, bound) =>
    count(`docker service ps --format '{{.CurrentState}}' ${service}`, '^Failed', bound),
  'upd(X,X)': (service, state) => has(updateStatus(service), `"State":"${state}"`),
  'job(X,N)': (service, n) => has(services('{{.Name}} {{.Replicas}}'), `^${service} .*[(]${n}/[0-9]+ completed`),
  'idle(X)': (host) =>
    lacks(`docker node ps --format '{{.DesiredState}} {{.CurrentState}}' ${host}`, '^Running| Running'),
  'node(X,label X=X)': (host, key, value) =>
    has(`docker node inspect -f '{{index .Spec.Labels "${key}"}}' ${host}`, `^${value}$`),
  'node(X,X)': nodeIs,
  'rows(X)B': (host, bound) => count(nodes('{{.Hostname}}'), `^${host}$`, bound),
  readyB: (bound) => count(nodes('{{.Status}}'), '^Ready', bound),
  'nodes=ready': () => `! ${nodes('{{.Status}}')} | grep -qv Ready`,
  mgrsB: (bound) => count(nodes('{{.ManagerStatus}}'), '^(Leader|Reachable)', bound),
  'role(X,X)': (host, role) =>
    has(`ssh ${host} "docker info -f '{{.Swarm.ControlAvailable}}'"`, String(role === 'manager')),
  leader: () => has(nodes('{{.ManagerStatus}}'), 'Leader'),
  'leader!=X': (host) => `${nodes('{{.Hostname}} {{.ManagerStatus}}')} | grep -v '^${host} ' | grep -q Leader`,
  '!leader': () => '! timeout 10 docker node ls',
  'locked(X)': (host) => has(`ssh ${host} "docker info -f '{{.Swarm.LocalNodeState}}'"`, 'locked'),
};

const slots: Readonly<Record<string, string>> = { X: '([^,() ]+)', N: '(\\d+)', B: '([!<>=]+\\d+)' };

const patterns = Object.entries(translations).map(([name, translate]) => ({
  pattern: new RegExp(`^${name.replace(/[()]/g, '\\$&').replace(/[XNB]/g, (slot) => slots[slot]!)}$`),
  translate,
}));

/**
 * The condition for a predicate. Undefined if no command can tell whether it holds, as for predicates that watch
 * requests or the past, or ask the learner a question.
 */
export function conditionFor(name: string): Condition | undefined {
  for (const { pattern, translate } of patterns) {
    const match = pattern.exec(name);
    if (!match) continue;
    const condition = translate(...match.slice(1));
    return typeof condition === 'string' ? { command: condition } : condition;
  }
  // Two predicates that must hold together. An `&` inside parentheses leaves halves that match nothing.
  const parts = name.includes('&') ? name.split('&').map(conditionFor) : [undefined];
  if (!parts.every((part) => part !== undefined)) return undefined;
  const lasting = Math.max(...parts.map((part) => part.lasting ?? 0));
  return { command: parts.map(({ command }) => command).join(' && '), ...(lasting > 0 ? { lasting } : {}) };
}

/** Holds when no service is being updated or rolled back. */
export const updatesOver = notUpdating('$(docker service ls -q) 2>/dev/null');

/** Holds when a service has a running task that no update is about to replace. */
export const inPlace = (service: string): string => `${has(states(service), '^Running')} && ${notUpdating(service)}`;
