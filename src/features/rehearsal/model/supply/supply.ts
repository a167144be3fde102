import { repositoryOf } from '../../../../lab/rules/workloads.ts';
import { runCommand, type Lab } from '../../../../lab/index.ts';
import { quoted } from '../../../../shell/shell-word.ts';
import { isImageName } from '../hiding/image-names.ts';
import { dataOf } from '../parse.ts';
import type { ServiceContent, StackContent } from '../stack-content.ts';
import type { Beside } from './beside.ts';
import { filesOf, folder, makeFolder, write } from './files.ts';
import { supplyLabels } from './nodes.ts';
import { isOwn } from './own.ts';

/*
 * Supplies all that a stack file expects to exist: external networks, secrets and configs, labels of nodes, and mounted paths.
 * Everything is an input of the lab, so its script leads to the same state.
 */

/** The most files and characters that are copied from a folder beside the stack file. Each host gets its own copy. */
const most = { files: 500, characters: 500_000 };
/** Folders that hold no settings, but many files. */
const skipped = /^(node_modules|\.git)\/$/;

/**
 * Copies a file or folder beside the stack file to every host, over an earlier version; returns false if it does not
 * exist.
 *
 * @param path absolute path in the lab
 */
async function take(lab: Lab, beside: Beside, path: string): Promise<boolean> {
  if (path !== folder && !path.startsWith(`${folder}/`)) return false;
  const own = path.slice(folder.length + 1) || '.';
  const file = beside.file(own);
  if (file) {
    await write(lab, path, file.content, file.mode, true);
    return true;
  }
  if (!beside.names(own)) return false;
  await makeFolder(lab, path);
  let { files, characters } = most;
  const copy = async (from: string, to: string): Promise<void> => {
    for (const name of beside.names(from) ?? []) {
      if (files <= 0) return;
      const inside = from === '.' ? name : `${from}/${name}`;
      if (skipped.test(name)) continue;
      if (name.endsWith('/')) {
        await copy(inside.slice(0, -1), `${to}/${name.slice(0, -1)}`);
        continue;
      }
      const found = beside.file(inside);
      if (!found || found.content.length > characters) continue;
      files--;
      characters -= found.content.length;
      await write(lab, `${to}/${name}`, found.content, found.mode, true);
    }
  };
  await copy(own, path);
  return true;
}

/** The content of an unknown file: a comment in most formats, and also a program that succeeds. */
const unknown = '#!/bin/sh\n';

/**
 * Copies the image's own file at `target` to the path where the stack file expects one, so that the service starts as
 * it does without a mount.
 */
async function fromImage(lab: Lab, manager: string, image: string, target: string, path: string): Promise<boolean> {
  const copy = `mkdir -p ${quoted(path.replace(/\/[^/]*$/, '') || '/')} && c=$(docker create ${quoted(image)}) && docker cp -q "$c":${quoted(target)} ${quoted(path)}; s=$?; docker rm "$c"; exit $s`;
  if ((await runCommand(lab, manager, copy)).exit !== 0) return false;
  const source = filesOf(lab, manager);
  const spread = async (at: string): Promise<void> => {
    if (!source?.exists(at)) return;
    if (source.stat(at).kind === 'file') await write(lab, at, source.readFile(at));
    else if (source.stat(at).kind === 'directory') {
      await makeFolder(lab, at);
      for (const name of source.list(at)) await spread(`${at}/${name}`);
    }
  };
  await spread(path);
  return true;
}

/** Makes up a missing path of the hosts that a service mounts at `target`. */
export async function supplyMount(
  lab: Lab,
  manager: string,
  { image, source, target }: Record<'image' | 'source' | 'target', string>,
  isFile = /\.\w+$/.test(source),
): Promise<void> {
  if (await fromImage(lab, manager, image, target, source)) return;
  await (isFile ? write(lab, source, unknown) : makeFolder(lab, source));
}

/** Something that a stack file expects to exist, and that had to be supplied. */
export interface Supplied {
  /** `secret-content`: a copied swarm has the secret, and its file is assumed to have the same content. */
  readonly kind: 'network' | 'secret' | 'secret-content' | 'config' | 'label' | 'image' | 'file' | 'plugin';
  readonly name: string;
  /** The node that got a label. */
  readonly node?: string;
}

/**
 * Supplies all external objects of a stack file. The content of a missing mount comes from the image, that of an external
 * secret is a single word, or a comment if it's a settings file. Images that were built by hand are replaced by stand-ins, on every host unless the lab's
 * header describes them.
 *
 * @param printed the output of `docker stack config`
 * @param isInvented whether the swarm is invented too. Otherwise it has its own networks, secrets, configs and labels
 */
export async function supply(
  lab: Lab,
  manager: string,
  beside: Beside,
  printed: string,
  isInvented = true,
): Promise<readonly Supplied[]> {
  const stack = dataOf(printed) as StackContent;
  const services = Object.values(stack.services ?? {});
  const supplied: Supplied[] = [];
  if (isInvented) {
    supplied.push(...(await supplyObjects(lab, manager, stack)));
    supplied.push(...(await supplyLabels(lab, manager, services)));
  }
  for (const volume of Object.values(stack.volumes ?? {})) {
    const device = volume?.driver_opts?.['device'] ?? '';
    if (/^\/[^/]/.test(device)) await makeFolder(lab, device);
  }
  const own = [...new Set(services.flatMap(({ image = '' }) => (isImageName(image) && isOwn(image) ? [image] : [])))];
  supplied.push(...own.map((name) => ({ kind: 'image', name }) as const));
  const described = lab.header.own?.images ?? {};
  for (const host of lab.cluster.machines.keys())
    for (const image of own.filter((each) => !Object.hasOwn(described, repositoryOf(each)))) {
      const source = `own-image/${image.replace(/^.*\//, '')}`;
      await runCommand(lab, host, `docker pull -q ${quoted(source)} && docker tag ${quoted(source)} ${quoted(image)}`);
    }
  const files = await supplyMounts(lab, manager, beside, services);
  return [...supplied, ...files.map((name) => ({ kind: 'file', name }) as const)];
}

/** Creates external networks, secrets and configs that do not exist. */
async function supplyObjects(lab: Lab, manager: string, stack: StackContent): Promise<Supplied[]> {
  const supplied: Supplied[] = [];
  const contents = { secret: 'printf secret', config: "echo '#!/bin/sh'" };
  for (const kind of ['network', 'secret', 'config'] as const)
    for (const [key, declared] of Object.entries(stack[`${kind}s`] ?? {})) {
      const { name = key, external } = (declared ?? {}) as { name?: string; external?: boolean };
      if (!external || (await runCommand(lab, manager, `docker ${kind} inspect ${quoted(name)}`)).exit === 0) continue;
      // Most subnets in stack files are in 10.0.0.0/8.
      const subnet = `172.30.${4 * Object.keys(lab.view().swarm?.networks ?? {}).length}.0/22`;
      const isSettings = Object.values(stack.services ?? {}).some(({ secrets = [] }) =>
        secrets.some(
          ({ source, target = source }) => source === key && /\.(conf|cnf|cfg|ini|toml|ya?ml)$/.test(target),
        ),
      );
      const command =
        kind === 'network'
          ? `docker network create -d overlay --attachable --subnet ${subnet} ${quoted(name)}`
          : `${isSettings ? "echo '#'" : contents[kind]} | docker ${kind} create ${quoted(name)} -`;
      await runCommand(lab, manager, command);
      supplied.push({ kind, name });
    }
  return supplied;
}

/** The paths on the host that a service mounts, each with its path in the container. */
const bindsOf = ({ volumes = [] }: ServiceContent) =>
  volumes.flatMap(({ type, source, target }) => (type === 'bind' && source?.startsWith('/') ? { source, target } : []));

/** Writes the files and folders that services mount; returns the invented ones. */
async function supplyMounts(
  lab: Lab,
  manager: string,
  beside: Beside,
  services: readonly ServiceContent[],
): Promise<string[]> {
  const invented = new Set<string>();
  for (const service of services)
    for (const { source, target } of bindsOf(service)) {
      if ((await take(lab, beside, source)) || filesOf(lab, manager)?.exists(source)) continue;
      invented.add(source);
      await supplyMount(lab, manager, { image: service.image ?? '', source, target });
    }
  for (const service of services) await supplyCertificates(lab, manager, service);
  // Create folders that may exist on one host only, such as a program's data, on each host.
  for (const { source } of services.flatMap(bindsOf)) await makeFolder(lab, source);
  return [...invented];
}

/** Writes the certificates and keys that mounted configuration refers to, because repositories do not contain them. */
async function supplyCertificates(lab: Lab, manager: string, service: ServiceContent): Promise<void> {
  const files = filesOf(lab, manager);
  const mounts = bindsOf(service).filter(({ source }) => files?.exists(source));
  const read = (path: string): string => {
    const kind = files?.stat(path).kind;
    if (kind === 'directory') return (files?.list(path) ?? []).map((name) => read(`${path}/${name}`)).join('\n');
    return kind === 'file' ? (files?.readFile(path) ?? '') : '';
  };
  const text = mounts.map(({ source }) => (source.startsWith(folder) ? read(source) : '')).join('\n');
  for (const [path] of text.matchAll(/(?<![\w.:])\/[\w./-]+\.(pem|crt|cer|key)\b/g))
    for (const { source, target } of mounts)
      if (path.startsWith(`${target}/`)) await write(lab, source + path.slice(target.length), 'certificate');
}
