import { isMap, isNode, isScalar, isSeq, stringify } from 'yaml';
import { isPlain, type Plain } from '../../../../lab/script/guards.ts';
import {
  allowed,
  environmentOf,
  fieldOf,
  healthTest,
  keep,
  labels,
  type AllowList,
} from '../../../../twin/allow-list.ts';
import { leftOut } from '../../../../twin/index.ts';
import type { ServiceContent, StackContent } from '../stack-content.ts';
import type { Upload } from '../stack-lab.ts';
import { dataOf, syntaxOf } from '../parse.ts';
import { isImageName } from './image-names.ts';
import { ellipsis } from './messages.ts';
import { isPublicLabel, withoutRoutedPaths } from './routes.ts';

/* The parts of a stack file that a report may contain. `src/twin/public-swarm.ts` must keep the same parts of a service's spec. */

/** The placeholder is invalid too, so that a replay is refused like the deployment. */
const image: AllowList = (name) => (isImageName(String(name)) ? name : `${leftOut}@${leftOut}`);

/** Whether all of a value may be quoted as the file has it. */
export function isShown(list: AllowList | undefined, value: unknown, key = ''): boolean {
  if (list === undefined) return value === undefined;
  if (list === true || value === null || value === undefined) return true;
  if (Array.isArray(value)) return value.every((item) => isShown(list, item));
  if (isPlain(value)) return Object.entries(value).every(([name, each]) => isShown(fieldOf(list, name), each, name));
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  if (list === image) return isImageName(text);
  return list === labels ? isPublicLabel(text) : list === fieldOf(labels, key) && isPublicLabel(`${key}=${text}`);
}

const service: AllowList = {
  image,
  ...keep(`ports volumes tmpfs configs secrets restart init read_only tty stdin_open stop_signal stop_grace_period
    cap_add cap_drop ulimits isolation oom_score_adj`),
  deploy: {
    ...keep('mode replicas endpoint_mode update_config rollback_config restart_policy resources placement'),
    labels,
  },
  healthcheck: { ...keep('disable interval timeout retries start_period start_interval'), test: healthTest },
  logging: keep('driver'),
  networks: { '*': keep('aliases') },
  labels,
};

export const stackFile: AllowList = {
  version: true,
  services: { '*': service },
  networks: { '*': { ...keep('name external driver internal attachable ipam'), labels } },
  volumes: { '*': { ...keep('name external driver'), labels } },
  configs: { '*': { ...keep('name external file'), labels } },
  secrets: { '*': { ...keep('name external file driver'), labels } },
};

/** What replaces a service's environment and command. */
function replacements({ environment = {}, secrets = [], command, entrypoint, deploy }: ServiceContent): Plain {
  const variables = Object.entries(environment).map(([name, value]) => [name, value ?? ''] as const);
  const files = secrets.map(({ source, target = source }) => target);
  const hasCommand = (command?.length ?? 0) + (entrypoint?.length ?? 0) > 0;
  return {
    environment: Object.fromEntries(environmentOf(variables, files)),
    // The image's default command runs instead. If that is a shell, a terminal keeps it from exiting.
    ...(hasCommand && !deploy?.mode?.endsWith('job') ? { tty: true, stdin_open: true } : {}),
  };
}

/**
 * Undoes the sorting of `docker stack config`. The lab creates services in the order of their files, and that order decides
 * which nodes they get.
 */
function inOriginalOrder(file: Plain, { files }: Upload['stack']): Plain {
  const originals = files.map(({ text }): Plain => dataOf(text));
  const sections = Object.entries(file).map(([key, section]): [string, unknown] => {
    if (!isPlain(section)) return [key, section];
    const order = originals.flatMap(({ [key]: original }) => (isPlain(original) ? Object.keys(original) : []));
    return [key, Object.fromEntries(Object.entries(section).sort(([a], [b]) => order.indexOf(a) - order.indexOf(b)))];
  });
  return Object.fromEntries(sections);
}

/**
 * A stack file that deploys the same services without their free-form values.
 *
 * @param changed services that must restart because a hidden value has changed. They get an extra label.
 */
export function publicStackFile({ printed, stack }: Upload, changed: readonly string[]): string {
  if (printed === '') return '# Docker refused this file. It is left out because it may contain passwords.\n';
  const content = dataOf(printed) as StackContent;
  const file = allowed(stackFile, content) as { readonly services?: Readonly<Record<string, { labels?: Plain }>> };
  const services = Object.entries(content.services ?? {}).map(([name, original]): [string, Plain] => {
    const kept = file.services?.[name];
    const marker = changed.includes(name) ? { labels: { ...kept?.labels, [leftOut]: 'changed' } } : {};
    return [name, { ...kept, ...replacements(original), ...marker }];
  });
  const ordered = inOriginalOrder({ ...file, services: Object.fromEntries(services) }, stack);
  const text = stringify(withoutRoutedPaths(ordered), { version: '1.1', lineWidth: 0 });
  return `# Free-form values are left out.\n${text.replaceAll('$', () => '$$')}`;
}

/**
 * For each line of a stack file, its first key or list item, with the value if that is allowed and never with a comment.
 * Empty if syntax errors make it impossible to tell keys from values.
 */
export function excerptsOf(text: string): ReadonlyMap<number, string> {
  const { document, lineAt } = syntaxOf(text);
  const excerpts = new Map<number, string>();
  if (document.errors.length > 0) return excerpts;
  const lineOf = (node: unknown): number => (isNode(node) ? lineAt(node.range?.[0]) : 0);
  const shown = (node: unknown, list: AllowList | undefined): string =>
    isScalar(node) && isShown(list, node.value) ? text.slice(node.range?.[0], node.range?.[1]) : ellipsis;
  const add = (line: number, excerpt: string): void => void excerpts.set(line, excerpts.get(line) ?? excerpt);
  const visit = (node: unknown, list: AllowList | undefined): void => {
    if (isSeq(node) && list === true)
      for (const item of node.items) {
        if (isScalar(item)) add(lineOf(item), `- ${shown(item, list)}`);
        visit(item, list);
      }
    if (isMap(node) && list !== undefined)
      for (const { key, value } of node.items) {
        // After a missing colon, a key may include a value.
        if (!isScalar(key) || /[\s=:]/.test(key.source ?? '')) continue;
        const [inner, line] = [fieldOf(list, key.source ?? ''), lineOf(key)];
        add(line, `${key.source ?? ''}:${lineOf(value) === line ? ` ${shown(value, inner)}` : ''}`);
        visit(value, inner);
      }
  };
  visit(document.contents, stackFile);
  return excerpts;
}
