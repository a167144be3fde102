import { targetOf, type FileReference, type Mount, type Path } from '../../../../../lab/rules/compose-project.ts';
import { shellWord } from '../../../../../shell/shell-word.ts';
import { bytesOf, relative } from '../folder.ts';
import { shellPath } from '../output/shell.ts';
import { append, swarmName, type Draft, type Plan } from '../plan.ts';
import type { Content, Entry } from '../types.ts';
import { escaped } from '../templates.ts';
import { copied } from './settings.ts';

/* Files that Swarm delivers to a task: configs and secrets. */

type Kind = 'configs' | 'secrets';

/** Swarm takes no secret of 500 KiB or more, and no empty one. */
export const fitsSwarm = (size: number): boolean => size > 0 && size < 500 * 1024;

/** A page doesn't learn a file's mode, so it goes by the first line. */
export const isExecutable = (content: Content, access: Entry['access']): boolean =>
  access ? (access.mode & 0o100) !== 0 : String.fromCharCode(...bytesOf(content).slice(0, 2)) === '#!';

/** An object's name may have 64 characters, with the stack's name and a hash. */
const shortName = (plan: Plan, wanted: string): string => swarmName(wanted.slice(-(45 - plan.name.length)));

/** The name has a number, because a hash would let anyone who can list secrets test guesses. */
function declareSecret(plan: Plan, key: string, create: (name: string) => string): void {
  const name = `${plan.name}_${key}_v1`;
  plan.sections.secrets[key] = { name, external: true };
  plan.work.secrets.set(name, `docker secret inspect ${name} >/dev/null 2>&1 || ${create(name)}`);
}

/** Copies a file to the result, once for all services, and returns its key in the stack. */
function declare(plan: Plan, kind: Kind, wanted: string, content: Content): string {
  const bytes = bytesOf(content);
  const isSame = (other: Content): boolean =>
    bytesOf(other).length === bytes.length && bytesOf(other).every((byte, i) => byte === bytes[i]);
  const base = shortName(plan, wanted);
  for (let n = 1; ; n++) {
    const key = n === 1 ? base : `${base}-${n}`;
    const path = `${kind}/${key}`;
    // Some file systems ignore case.
    const known = plan.files.find((file) => file.path.toLowerCase() === path.toLowerCase());
    if (known?.path === path && isSame(known.content)) return key;
    if (known || Object.hasOwn(plan.sections[kind], key)) continue;
    plan.files.push({ path, content, isPrivate: true });
    if (kind === 'secrets') declareSecret(plan, key, (name) => `docker secret create ${name} ${path}`);
    else {
      const variable = `STACK_CONFIG_${plan.work.hashes.size + 1}`;
      plan.work.hashes.set(variable, path);
      plan.sections.configs[key] = { name: `${plan.name}_${key}_\${${variable}}`, file: `./${path}` };
    }
    return key;
  }
}

/** Delivers a mounted file as a config. */
export function deliverFile(plan: Plan, { out }: Draft, source: string, target: string): void {
  const content = plan.folder.read(source);
  const name = relative(plan.folder.directory, source);
  const { access } = plan.folder.entry(source) ?? {};
  // The group's and others' bits follow the umask of whoever checked the file out, unless they're all off.
  const isOwnersOnly = access && (access.mode & 0o077) === 0;
  const mode = (isExecutable(content, access) ? 0o555 : 0o444) & (isOwnersOnly ? 0o700 : 0o777);
  append(out, 'configs', {
    source: declare(plan, 'configs', name, content),
    target: escaped(target),
    ...(isOwnersOnly && { uid: String(access.uid), gid: String(access.gid) }),
    ...(mode !== 0o444 && { mode }),
  });
}

/** Converts a use of a config or a secret. Returns a mount if its source is something that Swarm can't deliver. */
function convertReference(plan: Plan, draft: Draft, kind: Kind, reference: FileReference, at: Path): Mount | undefined {
  const { source = '', uid, gid, mode } = reference;
  const { folder, read, sections } = plan;
  const declared = read.project[kind][source];
  const target = targetOf(kind, reference);
  const use = (as: Kind, key: string): undefined => {
    const more = { ...(uid && { uid }), ...(gid && { gid }), ...(mode && { mode: Number.parseInt(mode, 8) }) };
    const isUsual = target === targetOf(as, { source: key }) && Object.keys(more).length === 0;
    const written = as === 'secrets' ? target.replace(/^\/run\/secrets\/(?=[^/]+$)/, '') : target;
    append(draft.out, as, isUsual ? key : { source: key, target: escaped(written), ...more });
  };
  if (!declared) return undefined;
  const { file, environment = '', content: inline, ...rest } = declared;
  if (declared.external || declared.driver) {
    sections[kind][source] = copied(plan, [kind, source], rest);
    const one = kind.slice(0, -1);
    if (declared.external)
      plan.work.secrets.set(`${one} ${declared.name}`, `docker ${one} inspect ${shellWord(declared.name)} >/dev/null`);
    return use(kind, source);
  }
  for (const key of ['labels', 'template_driver', 'driver_opts'] as const)
    if (declared[key]) plan.gather('dropped', [kind, source], `${kind}.${source}.${key}`);
  const entry = file === undefined ? undefined : folder.entry(file);
  if (file !== undefined && (entry ? entry.kind !== 'file' || !fitsSwarm(entry.size) : kind === 'configs'))
    return { type: 'bind', source: file, target, read_only: true };
  const content = file === undefined ? (inline ?? read.variables.get(environment)) : entry && folder.read(file);
  const values = { name: source, source: file === undefined ? environment : plan.shown(file) };
  if (!content) {
    const key = shortName(plan, source);
    declareSecret(plan, key, (name) =>
      file === undefined
        ? `printenv ${shellWord(environment)} | head -c -1 | docker secret create ${name} -`
        : `docker secret create ${name} ${shellPath(plan, file)}`,
    );
    plan.note('missing-secret', at, values);
    return use('secrets', key);
  }
  plan.gather(kind === 'secrets' ? 'secret' : 'config', at, source);
  return use(kind, declare(plan, kind, source, content));
}

/** Returns the mounts that are left to convert, each with its place. */
export const convertPayloads = (plan: Plan, draft: Draft): { mount: Mount; at: Path }[] =>
  (['configs', 'secrets'] as const).flatMap((kind) =>
    (draft.spec[kind] ?? []).flatMap((reference, i) => {
      const at = [...draft.path, kind, i];
      const mount = convertReference(plan, draft, kind, reference, at);
      return mount ? { mount, at } : [];
    }),
  );
