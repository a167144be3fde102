import type { Node } from '../objects.ts';

export interface Constraint {
  readonly key: string;
  readonly equal: boolean;
  readonly value: string;
}

const KEY = /^[a-z_][a-z0-9\-_.]+$/i;
const VALUE = /^[a-z0-9:\-_\s.*()?+[\]\\^$|/]+$/i;

/**
 * Parses `node.role==manager` and the like; throws an Error with SwarmKit's text (models moby/swarmkit
 * manager/constraint).
 */
export function parseConstraints(expressions: readonly string[] | undefined): Constraint[] {
  return (expressions ?? []).map((expression) => {
    const operator = ['==', '!='].find((candidate) => expression.includes(candidate));
    if (!operator) throw new Error('constraint expected one operator from ==, !=');
    const at = expression.indexOf(operator);
    const key = expression.slice(0, at).trim();
    const value = expression.slice(at + 2).trim();
    if (!KEY.test(key)) throw new Error(`key '${key}' is invalid`);
    if (!VALUE.test(value)) throw new Error(`value '${value}' is invalid`);
    return { key, equal: operator === '==', value };
  });
}

/** Whether one of some values is (or, for `!=`, none is) the constraint's; case does not matter. */
export function satisfies(constraint: Constraint, ...actual: readonly string[]): boolean {
  const wanted = constraint.value.toLowerCase();
  return actual.some((value) => value.toLowerCase() === wanted) === constraint.equal;
}

/** What constraints can ask about a node. */
export interface NodeFacts {
  readonly id: string;
  readonly hostname: string;
  readonly role: string;
  readonly os: string;
  readonly architecture: string;
  readonly address: string;
  readonly labels: Readonly<Record<string, string>> | undefined;
  readonly engineLabels: Readonly<Record<string, string>> | undefined;
}

/** What a key names on a node; undefined for keys that exist nowhere. */
const facts: Readonly<Record<string, (node: NodeFacts) => string>> = {
  'node.id': (node) => node.id,
  'node.hostname': (node) => node.hostname,
  'node.role': (node) => node.role,
  'node.platform.os': (node) => node.os,
  'node.platform.arch': (node) => node.architecture,
};

const labels: Readonly<Record<string, 'labels' | 'engineLabels'>> = {
  'node.labels.': 'labels',
  'engine.labels.': 'engineLabels',
};

/** How to read the label that `node.labels.NAME` or `engine.labels.NAME` stands for; undefined for other keys. */
export function labelNamed(key: string): ((node: NodeFacts) => string) | undefined {
  const prefix = Object.keys(labels).find((candidate) => key.toLowerCase().startsWith(candidate));
  const name = key.slice(prefix?.length);
  return prefix && name ? (node) => node[labels[prefix]!]?.[name] ?? '' : undefined;
}

/** A node's value for a key. It's empty for a label that the node lacks, and for a key that no node has. */
export function valueOf(key: string, node: NodeFacts): string {
  if (!isKnownKey(key)) return '';
  return (labelNamed(key) ?? facts[key.toLowerCase()])?.(node) ?? node.address;
}

/** Whether nodes can have a value for a key at all. */
export const isKnownKey = (key: string): boolean =>
  key.toLowerCase() === 'node.ip' || Object.hasOwn(facts, key.toLowerCase()) || labelNamed(key) !== undefined;

export const factsOf = ({ id, role, status, spec, description }: Node): NodeFacts => ({
  id,
  role,
  address: status.addr,
  labels: spec.Labels,
  // Only what is asked for is read: this runs for each task and node.
  get hostname() {
    return description?.Hostname ?? '';
  },
  get os() {
    return description?.Platform.OS ?? '';
  },
  get architecture() {
    return description?.Platform.Architecture ?? '';
  },
  get engineLabels() {
    return description?.Engine.Labels;
  },
});

export const matches = (constraint: Constraint, node: Node): boolean => fits(constraint, factsOf(node));

/** Whether a node of which these facts are known satisfies the constraint. */
export function fits(constraint: Constraint, node: NodeFacts): boolean {
  const key = constraint.key.toLowerCase();
  if (key === 'node.ip') return matchesAddress(constraint, node.address);
  const fact = facts[key];
  if (fact) return satisfies(constraint, fact(node));
  const label = labelNamed(constraint.key);
  return label !== undefined && satisfies(constraint, label(node));
}

function matchesAddress(constraint: Constraint, address: string): boolean {
  const [text = '', length] = constraint.value.split('/');
  const wanted = bits(text);
  if (!wanted || (length !== undefined && !/^\d+$/.test(length))) return false;
  const size = length === undefined ? wanted.length : Number(length);
  if (size > wanted.length) return false;
  const actual = bits(address);
  const inside = actual?.length === wanted.length && actual.slice(0, size) === wanted.slice(0, size);
  return inside === constraint.equal;
}

/** An IPv4 or IPv6 address as a string of 0 and 1; undefined when it is none. */
function bits(address: string): string | undefined {
  if (/^\d+(\.\d+){3}$/.test(address)) {
    const parts = address.split('.').map(Number);
    return parts.every((part) => part < 256)
      ? parts.map((part) => part.toString(2).padStart(8, '0')).join('')
      : undefined;
  }
  if (!/^[0-9a-f:]+$/i.test(address) || !address.includes(':')) return undefined;
  const [head = '', tail] = address.split('::');
  const left = head ? head.split(':') : [];
  const right = tail ? tail.split(':') : [];
  const gap = 8 - left.length - right.length;
  if (tail === undefined ? gap !== 0 : gap < 1) return undefined;
  const groups = [...left, ...Array.from({ length: gap }, () => '0'), ...right];
  return groups.map((group) => parseInt(group, 16).toString(2).padStart(16, '0')).join('');
}
