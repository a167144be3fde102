import type { Plain } from '../../../../lab/script/guards.ts';
import { runCommand, type Lab } from '../../../../lab/index.ts';
import { entriesIn, mappingIn } from '../resolved.ts';
import type { ServiceContent } from '../stack-content.ts';

/* Finds the nodes that satisfy the constraints of a stack file: their names, roles and labels. */

/** `node.labels.zone == a`. */
interface Constraint {
  readonly key: string;
  readonly isEqual: boolean;
  readonly value: string;
}

/** A node with all properties that constraints can refer to. */
interface Node {
  readonly name: string;
  readonly has: Map<string, string>;
}

/** A label that a node got. */
interface SuppliedLabel {
  readonly kind: 'label';
  readonly name: string;
  readonly node: string;
}

/** Swarm ignores the case of all parts before a label's own name: `node.Labels.Zone`. */
const constraintsIn = (text: string): Constraint[] =>
  [...text.matchAll(/((?:node|engine)\.(?:labels\.)?)([\w.-]*\w)\s*(==|!=)\s*([^\s"'\],]+)/gi)].map(
    ([, kind = '', name = '', sign, value = '']) => ({
      key: kind.toLowerCase() + (/labels/i.test(kind) ? name : name.toLowerCase()),
      isEqual: sign === '==',
      value,
    }),
  );

const isLabel = ({ key }: Constraint): boolean => /^(node|engine)\.labels\./.test(key);

/** Whether a service has one task with a volume, whose data are on one node. */
const keepsData = ({ deploy: { mode, replicas = 1 } = {}, volumes = [] }: ServiceContent): boolean =>
  mode !== 'global' && replicas === 1 && volumes.some(({ type }) => type === 'volume');

/** The number of nodes that the services of some files need, because their replicas must not share one. */
export function nodesToSpread(contents: readonly Plain[]): number {
  const needs = entriesIn(contents, 'services').map(([, { deploy }]) => {
    const { replicas = 1, placement } = mappingIn(deploy);
    return Math.ceil(Number(replicas) / (Number(mappingIn(placement)['max_replicas_per_node']) || Infinity)) || 0;
  });
  return Math.min(Math.max(1, ...needs), most);
}

/** The hosts that some constraints need: enough for every host name and label value in them. */
export function hostsFor(constraints: readonly string[]): {
  readonly names: readonly string[];
  readonly nodes: number;
} {
  const asked = constraintsIn(constraints.join('\n')).filter(({ isEqual }) => isEqual);
  const valuesOf = (key: string): string[] => [
    ...new Set(asked.filter((each) => each.key === key).map(({ value }) => value)),
  ];
  const names = valuesOf('node.hostname').filter((name) => /^[a-zA-Z0-9][\w.-]*$/.test(name));
  const counts = asked.filter(isLabel).map(({ key }) => valuesOf(key).length);
  return { names, nodes: Math.min(Math.max(1, names.length, ...counts), most) };
}

const most = 9;

/** Whether a node could run a service if it had more labels. */
const couldRun = ({ has }: Node, constraints: readonly Constraint[]): boolean =>
  constraints.every((each) => {
    const value = has.get(each.key);
    if (value === undefined) return isLabel(each);
    return (value.toLowerCase() === each.value.toLowerCase()) === each.isEqual;
  });

/**
 * Adds labels to nodes so that each service finds one, and then to all other nodes for which no service forbids it.
 *
 * @param single labels that only one node may have
 */
function arrange(
  nodes: readonly Node[],
  services: readonly (readonly Constraint[])[],
  single: ReadonlySet<string>,
): void {
  for (const constraints of [...services].sort((a, b) => b.length - a.length)) {
    const labels = constraints.filter((each) => isLabel(each) && each.isEqual);
    const missing = ({ has }: Node): number => labels.filter(({ key }) => !has.has(key)).length;
    const [best] = nodes
      .filter((node) => couldRun(node, constraints))
      .sort((a, b) => missing(a) - missing(b) || a.has.size - b.has.size);
    for (const { key, value } of labels) best?.has.set(key, value);
  }
  const all = services.flat().filter(isLabel);
  for (const key of new Set(all.map((each) => each.key))) {
    if (single.has(key)) continue;
    const own = all.filter((each) => each.key === key);
    const refused = own.filter(({ isEqual }) => !isEqual).map(({ value }) => value);
    const values = [...new Set(own.map(({ value }) => value))].filter((value) => !refused.includes(value));
    for (const [i, { has }] of nodes.entries()) {
      const value = values[i % values.length];
      if (value !== undefined && !has.has(key)) has.set(key, value);
    }
  }
}

/** Gives nodes and their engines the labels that constraints require, and returns those. */
export async function supplyLabels(
  lab: Lab,
  manager: string,
  services: readonly ServiceContent[],
): Promise<SuppliedLabel[]> {
  const asked = services.map(({ deploy }) => constraintsIn((deploy?.placement?.constraints ?? []).join('\n')));
  if (!asked.flat().some(isLabel)) return [];
  const { stdout } = await runCommand(lab, manager, "docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'");
  const nodes = stdout
    .trim()
    .split('\n')
    .map((line): Node => {
      const [name = '', status = ''] = line.split(' ');
      return {
        name,
        has: new Map([
          ['node.hostname', name],
          ['node.role', status === '' ? 'worker' : 'manager'],
          ['node.platform.os', 'linux'],
          ['node.platform.arch', 'x86_64'],
        ]),
      };
    });
  // The author of a service with data has labelled the node that has these.
  const single = services.flatMap((service, i) => (keepsData(service) ? (asked[i] ?? []).map(({ key }) => key) : []));
  arrange(nodes, asked, new Set(single));
  const labelsOf = ({ has }: Node, kind: string): string[] =>
    [...has].flatMap(([key, value]) => (key.startsWith(kind) ? [`${key.slice(kind.length)}=${value}`] : []));
  const supplied: SuppliedLabel[] = [];
  for (const node of nodes) {
    const labels = labelsOf(node, 'node.labels.');
    const options = labels.map((label) => `--label-add '${label}'`).join(' ');
    if (labels.length > 0) await runCommand(lab, manager, `docker node update ${options} '${node.name}'`);
    const own = labelsOf(node, 'engine.labels.');
    if (own.length > 0)
      await runCommand(
        lab,
        node.name,
        `echo '${JSON.stringify({ labels: own })}' > /etc/docker/daemon.json; systemctl restart docker; sleep 20`,
      );
    for (const name of [...labels, ...own]) supplied.push({ kind: 'label', name, node: node.name });
  }
  return supplied;
}
