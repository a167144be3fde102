import type { Plain } from '../../../lab/script/guards.ts';

/* Stored exercises and drafts have checks that are lists of a name and its arguments, such as `["conv", "web", 6]`. */

type Argument = string | number | undefined;

const compared = (operator: Argument, value: Argument): Argument => (operator === '=' ? value : `${operator} ${value}`);

/** Named checks refuse a minimum of 0, because it always holds. */
const atLeast = (n: Argument, check: Plain): Plain => (n === 0 ? { swarm: { managers: '>= 0' } } : check);

const absolute = (path: Argument): string => `/${path}`.replace('//', '/');

const flags: Readonly<Record<string, string>> = {
  image: 'spec-image',
  'restart.maxAttempts': 'restart-max-attempts',
  'update.failureAction': 'update-failure-action',
  'limits.memory': 'limit-memory',
  'reservations.memory': 'reserve-memory',
  'placement.maxPerNode': 'replicas-max-per-node',
  'placement.spread': 'placement-pref',
  'health.command': 'health-cmd',
  workerToken: 'worker-token',
  managerToken: 'manager-token',
  taskHistory: 'task-history-limit',
};
const flagOf = (field: Argument): string => flags[String(field)] ?? String(field).replace('.', '-');

/** A number for a delay was in nanoseconds. */
function setting(service: Argument, field: Argument, operator: Argument, given: Argument): Plain {
  const value = String(field).endsWith('.delay') && typeof given === 'number' ? `${given / 1e6}ms` : given;
  return { service, [flagOf(field)]: compared(operator, value) };
}

/** Autolock was compared as a number: 1 for on, and 0 for off. */
function autolock(operator: Argument, n: Argument): Plain {
  const holds = (value: number): boolean =>
    operator === '!=' ? value !== n : String(operator).includes('<=>'[Math.sign(value - Number(n)) + 1]!);
  if (holds(0) !== holds(1)) return { swarm: { autolock: holds(1) } };
  return holds(1) ? { swarm: { leader: true } } : { all: [true, false].map((each) => ({ swarm: { autolock: each } })) };
}

const converters: Readonly<Record<string, (...args: Argument[]) => Plain>> = {
  svc: (service) => ({ service }),
  noSvc: (service) => ({ service, exists: false }),
  mode: (service, mode) => ({ service, mode }),
  conv: (service, running = 'all') => ({ service, running }),
  stable: (service, seconds) => ({ service, 'stable-for': `${seconds}s` }),
  empty: (service) => ({ service, 'scaled-to-zero': true }),
  img: (service, image) => ({ service, image }),
  upd: (service, update) => ({ service, update }),
  pub: (service, publish, mode = 'ingress') => ({
    service,
    publish,
    ...(mode !== 'ingress' && { 'publish-mode': mode }),
  }),
  closed: (service) => ({ service, publish: 'none' }),
  spec: setting,
  has: (service, kind, key, value) => ({ service, [kind!]: `${key}=${value}` }),
  redeployed: (service) => ({ service, redeployed: true }),
  unaltered: (service) => ({ service, redeployed: 'unchanged' }),
  limited: (service) => ({ service, 'log-rotation': true }),
  noPasswordInEnv: (service) => ({ service, 'password-in-env': false }),
  up: (stack, services) => atLeast(services, { stack, services }),

  running: (tasks, operator, n) => ({ tasks, running: compared(operator, n) }),
  on: (tasks, node, operator, n) => ({ tasks, node, running: compared(operator, n) }),
  bodies: (tasks, node, operator, n) => ({ tasks, node, containers: compared(operator, n) }),
  slots: (tasks, image, operator, n) => ({ tasks, image, slots: compared(operator, n) }),
  quiet: (tasks) => ({ tasks, stopped: true }),
  pending: (tasks) => ({ tasks, pending: true }),
  delayed: (tasks) => ({ tasks, restarting: true }),
  kept: (tasks, except = '') => ({ tasks, kept: true, ...(except && { except }) }),
  hist: (tasks, state, n) => atLeast(n, { tasks, [state!]: n }),
  died: (tasks, state, n) => atLeast(n, { tasks, [state!]: n, exited: true }),
  each: (tasks, n) => atLeast(n, { tasks, 'per-active-node': n }),
  even: (tasks) => ({ tasks, balanced: true }),
  moved: (tasks) => ({ tasks, moved: true }),
  pinned: (service) => ({ service, pinned: true }),
  only: (service, constraint) => ({ service, constraint }),
  evicted: (service) => ({ service, evicted: true }),
  job: (service, completed) => atLeast(completed, { service, completed }),
  atOnce: (tasks, operator, n) => ({ tasks, concurrent: compared(operator, n) }),
  rerun: (service, operator, n) => ({ service, reruns: compared(operator, n) }),
  healthy: (tasks, healthy) => atLeast(healthy, { tasks, healthy }),
  fellIll: (tasks, unhealthy) => atLeast(unhealthy, { tasks, unhealthy }),
  probes: (service, path = '') => ({ service, 'health-check': path ? absolute(path) : true }),
  cured: (tasks, host) => ({ tasks, 'replaced-on': host }),
  ctr: (host, container) => ({ container, host }),
  attached: (container) => ({ container, 'on-overlay': true }),

  role: (node, role) => ({ node, role }),
  node: (node, column, value) => ({ node, [String(column).toLowerCase()]: value }),
  label: (node, key, value) => ({ node, label: `${key}=${value}` }),
  rows: (node, listed) => ({ node, listed }),
  renewed: (node) => ({ node, rejoined: true }),
  idle: (node) => ({ node, idle: true }),
  otherLeader: (node) => ({ node, leader: false }),
  off: (host) => ({ host, power: 'off' }),
  halted: (host) => ({ host, engine: 'stopped' }),
  locked: (host) => ({ host, engine: 'locked' }),
  room: (host) => ({ host, 'disk-full': false }),
  swarm: () => ({ swarm: { active: true } }),
  leader: () => ({ swarm: { leader: true } }),
  noLeader: () => ({ swarm: { leader: false } }),
  ready: (ready) => ({ swarm: { ready } }),
  managers: (n, operator = '=') => ({ swarm: { managers: compared(operator, n) } }),
  cluster: (field, operator, n) =>
    field === 'autolock' ? autolock(operator, n) : { swarm: { [flagOf(field)]: compared(operator, n) } },
  changed: (field) => ({ swarm: { changed: flagOf(field) } }),

  net: (network, driver, subnet = '') => ({ network, driver, ...(subnet && { subnet }) }),
  joined: (service, network) => ({ service, network }),
  vip: (service, network) => ({ service, 'vip-on': network }),
  together: (service, other) => ({ service, 'shares-network-with': other }),
  apart: (service, other) => ({ service, 'isolated-from': other }),
  sole: (service) => ({ service, 'unique-name': true }),
  http: (host, port, answered) => atLeast(answered, { port, host, answered }),
  httpAny: (port, answered) => atLeast(answered, { port, answered }),
  viewed: (port) => ({ port, 'opened-in-browser': true }),
  by: (requests, n) => atLeast(n, { requests, 'answered-by': n }),
  knows: (from, requests, n = 1) => atLeast(n, { requests, from, 'answered-by': n }),
  serves: (requests, response) => (response === '' ? { requests, 'answered-by': 1 } : { requests, response }),
  received: (from, requests, response) => ({ ...converters['serves']!(requests, response), from }),
  differ: (requests) => ({ requests, 'responses-differ': true }),
  detour: (requests) => ({ requests, 'routing-mesh': true }),
  measured: (from, requests) => ({ requests, from, 'every-task': true }),
  lost: (requests) => ({ requests, failed: 0 }),
  turnedAway: (requests) => ({ requests, refused: true }),
  rang: (service, alert) => ({ service, 'alert-firing': alert }),
  outlasts: (service, minutes) => ({ service, 'connection-survives': `${minutes}m` }),
  released: (service, seconds = 3, proxy = service) => ({
    service,
    'zero-downtime': true,
    'grace-period': `${seconds}s`,
    proxy,
  }),
  underLoad: (service, proxy = service) => ({ service, 'updated-under-load': true, proxy }),
  behind: (proxy, service, port = 80, response = '') => ({
    proxy,
    'forwards-to': service,
    port,
    ...(response && { response }),
  }),
  viaVip: (proxy, service) => ({ proxy, 'uses-vip-of': service }),
  redirects: (proxy) => ({ proxy, redirects: true }),
  tellsCaller: (proxy, service) => ({ proxy, 'passes-client-ip-to': service }),

  mounted: (service, kind, source, target) => ({ service, [kind!]: source, target: absolute(target) }),
  without: (service, kind, name) => ({ service, [`without-${kind}`]: name }),
  secret: (secret) => ({ secret }),
  noSecret: (secret) => ({ secret, exists: false }),
  config: (config, contains = '') => ({ config, ...(contains && { contains }) }),
  vol: (host, volume) => ({ volume, host }),
  inUse: (host, volume) => ({ volume, 'in-use-on': host }),
  volumes: (volume, operator, n) => ({ volume, hosts: compared(operator, n) }),
  bound: (host, bind, target) => ({ host, bind, target }),
  file: (service, path, contains) => ({ file: absolute(path), service, ...(contains && { contains }) }),
  stored: (volume, path, contains) => ({ file: absolute(path), volume, ...(contains && { contains }) }),
  votes: (database, votes) => atLeast(votes, { database, votes }),
  outlived: (database) => ({ database, 'votes-survived': true }),
  opens: (database, password) => ({ database, password }),
};

/** A check takes only one `for`, and applies it after `confirmed`. */
const modified = (check: Plain, modifier: Plain): Plain => ({
  ...('for' in check ? { all: [check] } : check),
  ...modifier,
});

/** Those whose first argument is a check, which they get in its named form. */
const combinators: Readonly<Record<string, (check: Plain, second: unknown) => Plain>> = {
  seen: (seen) => ({ seen }),
  never: (never) => ({ never }),
  confirmed: (check) => modified(check, { confirmed: true }),
  lasting: (check, seconds) => modified(check, { for: `${String(seconds)}s` }),
};

/** Positional checks were never nested more deeply, but a YAML alias can contain itself. */
const maxDepth = 3;

/**
 * The named check that means the same as a positional one; undefined if the value isn't one. The result has yet to be
 * checked. It lacks the text that `seen` and `never` could have, and `ask` has no such form.
 */
export function namedForm(value: unknown, depth = 0): Plain | undefined {
  const [name, ...args] = Array.isArray(value) && depth < maxDepth ? (value as unknown[]) : [];
  if (typeof name !== 'string') return undefined;
  if (Object.hasOwn(converters, name)) {
    const isComplete = args.length >= converters[name]!.length;
    const isSimple = args.every((each) => typeof each === 'string' || typeof each === 'number');
    return isComplete && isSimple ? converters[name]!(...args) : undefined;
  }
  const [first, second] = args.slice(0, 2).map((each) => namedForm(each, depth + 1));
  if (name === 'both') return first && second && { all: [first, second] };
  return first && Object.hasOwn(combinators, name) ? combinators[name]!(first, args[1]) : undefined;
}

/** A value on one line of YAML, such as `{ service: web, running: '>= 2' }`. */
export function inlineYaml(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inlineYaml).join(', ')}]`;
  if (typeof value === 'object' && value !== null) {
    const fields = Object.entries(value).map(([key, each]) => `${inlineYaml(key)}: ${inlineYaml(each)}`);
    return `{ ${fields.join(', ')} }`;
  }
  const isWord =
    typeof value === 'string' && /^(?!true$|false$|null$)([a-z/][\w./:=-]*\w|\d+[hms]|[a-z])$/i.test(value);
  return isWord ? value : JSON.stringify(value);
}
