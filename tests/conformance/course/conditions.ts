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

const capitalized = (word: string): string => `${word[0]!.toUpperCase()}${word.slice(1)}`;

const nodeIs = (host: string, state: string): string =>
  has(nodes('{{.Hostname}} {{.Status}} {{.Availability}}'), `^${host} .*${capitalized(state)}`);

/** By the name of the predicate, in which `X` stands for an argument, `N` for a number and `B` for a bound: `>=2`. */
const translations: Readonly<Record<string, (...args: string[]) => string | Condition>> = {
  'conv(X)': converged,
  'conv(X,N)': converged,
  // A restored swarm lists the tasks of lost nodes as running until it has replaced them.
  'alive(X,N)': (service, n) => `${lacks(nodes('{{.Status}}'), 'Unknown')} && ${converged(service, n)}`,
  'stable(X,Ns)': (service, seconds) => ({ command: converged(service), lasting: Number(seconds) }),
  'up(X,N)': (stack, n) => count(services('{{.Name}} {{.Replicas}}'), `^${stack}_[^ ]* ([1-9][0-9]*)/\\1`, `>=${n}`),
  'svc(X)': (service) => has(services('{{.Name}}'), `^${service}$`),
  '!svc(X)': (service) => lacks(services('{{.Name}}'), `^${service}$`),
  'pinned(X)&conv(X,N)': (service, _, n) =>
    `${has(inspect(service, '{{json .Spec.TaskTemplate.Placement.Constraints}}'), '==')} && ${converged(service, n)}`,
  'running(X)B': (service, bound) => count(states(service), '^Running', bound),
  'enough(X,N)': (service, n) => `${converged(service)} && ${count(states(service), '^Running', `>=${n}`)}`,
  'pending(X)': (service) => has(tasks(service, '{{.CurrentState}} {{.Error}}'), '^Pending.*no suitable node'),
  'on(X,X)B': (service, host, bound) => count(tasks(service, '{{.Node}} {{.CurrentState}}'), `^${host} Running`, bound),
  'img(X,X)': (service, image) => `! ${tasks(service, '{{.Image}}')} | grep -qvF '${image}'`,
  'slots(X,X)B': (service, image, bound) =>
    count(`docker service ps --format '{{.Name}} {{.Image}}' ${service} | sort -u`, ` ${image}$`, bound),
  'hist(X,X)B': (service, state, bound) =>
    count(`docker service ps --format '{{.CurrentState}}' ${service}`, `^${capitalized(state)}`, bound),
  // A task with a health check is only Running while it is healthy.
  'healthy(X)B': (service, bound) => count(states(service), '^Running', bound),
  // The task list doesn't say that a health check ended a task, so any ended task of the current image counts.
  'fellIll(X)B': (service, bound) =>
    count(
      `docker service ps --no-trunc --format '{{.Image}} {{.CurrentState}}' ${service} | grep -F "$(${tasks(service, '{{.Image}}')} | head -1) "`,
      ' (Complete|Failed)',
      bound,
    ),
  'votes(X)B': (service, bound) =>
    count(
      `ssh $(${tasks(service, '{{.Node}}')} | head -1) 'docker exec $(docker ps -q -f name=${service}) psql -U postgres -tAc "SELECT vote FROM votes"'`,
      '.',
      bound,
    ),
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

/**
 * The condition for a wait in a solution. Unlike a check, which comes after the solution, a wait is there when the
 * predicate comes true, so it can also watch for something that must have been seen.
 */
export function waitFor(name: string): Condition | undefined {
  const [, inner = name, seconds = '0'] = /^(?:seen\()?lasting\((.*),([\d.]+)s\)\)?$/.exec(name) ?? [];
  const condition = conditionFor(inner);
  return condition && Number(seconds) >= 1 ? { ...condition, lasting: Number(seconds) } : condition;
}

/** Holds when no service is being updated or rolled back. */
export const updatesOver = notUpdating('$(docker service ls -q) 2>/dev/null');

/** Holds when a service has a running task that no update is about to replace. */
export const inPlace = (service: string): string => `${has(states(service), '^Running')} && ${notUpdating(service)}`;
