import { Document, isMap, isNode, isScalar, isSeq, Scalar, visit, type Node } from 'yaml';
import type { Path } from '../../../../../lab/rules/compose-project.ts';
import { append, mapAt, type Draft, type Fields, type Plan } from '../plan.ts';
import { keyOf, type Written } from '../sources.ts';
import type { Decision } from '../types.ts';

const order =
  'image entrypoint command user working_dir hostname environment ports networks volumes configs secrets'.split(' ');

function serviceOf({ out, deploy, constraints }: Draft): Fields {
  if (constraints.size > 0) append(mapAt(deploy, 'placement'), 'constraints', ...constraints);
  return { ...Object.fromEntries(order.map((key) => [key, undefined])), ...out, deploy };
}

/** The path in the project of everything that was written in a Compose file. Of an anchor's uses, it's the first. */
function projectPaths(plan: Plan): Map<Written, Path> {
  const found = new Map<Written, Path>();
  const walk = (value: unknown, path: Path): void => {
    const origin = plan.read.originOf(path);
    const written = origin && plan.sources.get(keyOf(origin));
    if (written && !found.has(written)) found.set(written, path);
    if (typeof value !== 'object' || value === null) return;
    for (const [key, each] of Object.entries(value))
      if (!key.startsWith('x-')) walk(each, [...path, Array.isArray(value) ? Number(key) : key]);
  };
  walk(plan.read.project, []);
  return found;
}

/** Traefik's labels are under `deploy` now. */
function movedPath(plan: Plan, document: Document, path: Path): Path {
  const [section, service, ...rest] = path;
  if (section !== 'services' || service === undefined || rest[0] !== 'labels') return path;
  const isMoved = document.hasIn([section, plan.serviceName(String(service)), 'deploy', ...rest]);
  return isMoved ? [section, service, 'deploy', ...rest] : path;
}

/** Puts each comment where its setting went, or else above the nearest key that is left. */
function addComments(plan: Plan, document: Document): void {
  const paths = projectPaths(plan);
  const add = (node: Pick<Node, 'commentBefore'>, comment: string): void => {
    if (comment) node.commentBefore = [node.commentBefore, comment].filter(Boolean).join('\n');
  };
  for (const written of new Set(plan.sources.values())) {
    if (!written.above && !written.beside) continue;
    const isExtension = String(written.path[0]).startsWith('x-');
    // An override has replaced its list.
    if (!paths.has(written) && !isExtension && typeof written.path.at(-1) === 'number') continue;
    const path = movedPath(plan, document, paths.get(written) ?? (isExtension ? [] : written.path));
    const [section, service] = path;
    if (section === 'services' && service !== undefined && !plan.drafts.has(String(service))) continue;
    let [head, node, isExact]: [unknown, unknown, boolean] = [document, document.contents, true];
    let before: unknown = plan.read.project;
    for (const [depth, given] of path.entries()) {
      const step = depth === 1 && section === 'services' ? plan.serviceName(String(given)) : given;
      const pair = isMap(node) ? node.items.find(({ key }) => isScalar(key) && key.value === step) : undefined;
      // Entries of a list keep their positions only if none was added or removed.
      const item =
        isSeq(node) && Array.isArray(before) && before.length === node.items.length
          ? node.items[Number(step)]
          : undefined;
      isExact = Boolean(pair ?? item);
      if (!isExact) break;
      [head, node, before] = [pair?.key ?? item, pair ? pair.value : item, (before as Fields | undefined)?.[given]];
    }
    if (!isNode(head) && head !== document) continue;
    add(head, written.above);
    const isInline =
      isExact && isScalar(node) && !node.comment && node.value !== null && !written.beside.includes('\n');
    if (isInline && written.beside) (node as Scalar).comment = written.beside;
    else add(head, written.beside);
  }
}

export function stackFile(plan: Plan, open: readonly Decision[]): string {
  const services = [...plan.drafts.values()].map((draft) => [plan.serviceName(draft.name), serviceOf(draft)] as const);
  const content = {
    // Docker doesn't know this key, so it refuses the file.
    ...(open.length > 0 && { 'open-decisions': open.map(({ id }) => id.replaceAll('$', '$$$$')) }),
    // Without its variables, the stack would be deployed with empty passwords.
    'x-variables': '${STACK_NAME:?run . ./variables.sh first}',
    ...(plan.options.registry === undefined &&
      plan.work.builds.size > 0 && { 'x-registry': '${STACK_REGISTRY:?set it in variables.sh}' }),
    services: Object.fromEntries(services),
    ...Object.fromEntries(Object.entries(plan.sections).filter(([, entries]) => Object.keys(entries).length > 0)),
  };
  // The client reads YAML 1.1, in which `yes` and `22:22` aren't strings.
  const document = new Document(content, { aliasDuplicateObjects: false, version: '1.1' });
  visit(document, {
    Pair(_, { key, value }, ancestors) {
      if (isScalar(key) && key.value === 'mode' && isScalar(value) && typeof value.value === 'number')
        value.format = 'OCT';
      const parent = ancestors.at(-1);
      const isSpaced = ancestors.length === 2 || (ancestors.length === 4 && parent === document.get('services', true));
      if (isSpaced && isScalar(key) && isMap(parent) && parent.items[0]?.key !== key) key.spaceBefore = true;
    },
    Scalar(_, node) {
      if (typeof node.value === 'string' && /^[\d+.-][\w:./+-]*$/.test(node.value)) node.type = Scalar.QUOTE_SINGLE;
    },
  });
  addComments(plan, document);
  return document.toString({ lineWidth: 0, singleQuote: true, nullStr: '', directives: false });
}
