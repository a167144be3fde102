import { absolute, type Build, type Path } from '../../../../../lab/rules/compose-project.ts';
import { isWithin, repositoryOf } from '../../../../../lab/rules/workloads.ts';
import { quoted, shellWord } from '../../../../../shell/shell-word.ts';
import { relative } from '../folder.ts';
import { shellPath } from '../output/shell.ts';
import { swarmName, versionVariable, type Draft, type Plan } from '../plan.ts';
import { escaped, namesIn, shellTemplate } from '../templates.ts';
import { fates, keysWith } from './fates.ts';

/* Images. A stack builds none, so each `build` becomes a command, and an image whose tag names the release. */

/** The image of a service that is built. */
function builtImage(plan: Plan, service: string): string {
  const { services } = plan.read.project;
  const recipe = (each: string): string => JSON.stringify([services[each]?.build, services[each]?.platform]);
  const built = Object.keys(services).filter((each) => services[each]?.build && plan.drafts.has(each));
  const recipes = built.map(recipe);
  // An image that several services share isn't named after one of them.
  const unnamed = (each: string): string =>
    recipes.indexOf(recipe(each)) === recipes.lastIndexOf(recipe(each)) ? `${plan.name}-${each}` : plan.name;
  const nameOf = (each: string): string =>
    swarmName(repositoryOf(services[each]?.image ?? unnamed(each)).replace(/.*\//, ''))
      .toLowerCase()
      .replace(/[-_]{2,}/g, '-');
  const first = built.find((each) => recipe(each) === recipe(service)) ?? service;
  const isTaken = built.some((each) => nameOf(each) === nameOf(first) && recipe(each) !== recipe(first));
  return `\${STACK_REGISTRY}/${nameOf(first)}${isTaken ? `-${swarmName(first).toLowerCase()}` : ''}:\${STACK_RELEASE}`;
}

/** The options and the context of `docker build`. */
function buildWords(plan: Plan, service: string, build: Build): string[] {
  const { project } = plan.read;
  const at: Path = ['services', service, 'build'];
  const place = (path: string): string => (path.startsWith('/') ? shellPath(plan, path) : word(['context'], '', path));
  /** A word whose variables the shell fills in, so that nothing private is in the command. */
  const word = (path: Path, prefix: string, value: string, isSorted = true): string => {
    const text = plan.text([...at, ...path], value, { isSorted });
    if (text === escaped(value)) return shellWord(prefix + value);
    const filled = shellTemplate(text) ?? `"\${${plan.variables.define(service, String(path.at(-1)), value)}}"`;
    return (prefix && shellWord(prefix)) + filled;
  };
  const each = (flag: string, values: readonly (string | undefined)[] = []): string[] =>
    values.flatMap((value) => (value ? `--${flag} ${shellWord(value)}` : []));
  // A cache's address may have its keys.
  const caches = (key: 'cache_from' | 'cache_to'): string[] =>
    (build[key] ?? []).map((value, i) => `--${key.replace('_', '-')} ${word([key, i], '', value)}`);
  const pairs = (flag: string, key: 'args' | 'labels'): string[] =>
    Object.entries(build[key] ?? {}).map(([name, value]) => `--${flag} ${word([key, name], `${name}=`, value)}`);
  let { dockerfile = 'Dockerfile' } = build;
  if (build.dockerfile_inline) {
    const [path, content] = [`build/${swarmName(service)}.Dockerfile`, build.dockerfile_inline];
    plan.files.push({ path, content, isPrivate: true });
    dockerfile = path;
  } else if (dockerfile === 'Dockerfile') dockerfile = '';
  else
    dockerfile = build.context.startsWith('/')
      ? shellPath(plan, absolute(build.context, dockerfile))
      : shellWord(dockerfile);
  const secrets = (build.secrets ?? []).map(({ source = '', target = source }) => {
    const { file, environment = '' } = project.secrets[source] ?? {};
    if (file !== undefined) return `--secret ${shellWord(`id=${target},src=`)}${shellPath(plan, file)}`;
    const variable = plan.variables.define(service, environment, plan.read.variables.get(environment) ?? '');
    return `--secret ${shellWord(`id=${target},env=${variable}`)}`;
  });
  const contexts = Object.entries(build.additional_contexts ?? {}).map(([name, context]) => {
    const other = /^service:(.*)/.exec(context)?.[1];
    return `--build-context ${shellWord(`${name}=`)}${other ? `"docker-image://${addBuild(plan, other)}"` : place(context)}`;
  });
  const limits = Object.entries(build.ulimits ?? {}).map(
    ([name, limit]) => `${name}=${typeof limit === 'number' ? limit : `${limit.soft}:${limit.hard}`}`,
  );
  return [
    ...(dockerfile ? [`--file ${dockerfile}`] : []),
    ...(build.target ? [`--target ${word(['target'], '', build.target, false)}`] : []),
    ...pairs('build-arg', 'args'),
    ...pairs('label', 'labels'),
    ...secrets,
    ...contexts,
    ...Object.entries(build.ssh ?? {}).map(
      ([id, file]) => `--ssh ${file ? shellWord(`${id}=`) + place(file) : shellWord(id)}`,
    ),
    ...each('platform', [build.platforms?.join(',') ?? project.services[service]?.platform]),
    ...caches('cache_from'),
    ...caches('cache_to'),
    ...each('no-cache-filter', build.no_cache_filter),
    ...each('add-host', build.extra_hosts),
    ...each('allow', [...(build.entitlements ?? []), build.privileged ? 'security.insecure' : '']),
    ...each('ulimit', limits),
    ...(['network', 'shm_size', 'provenance', 'sbom', 'isolation'] as const).flatMap((key) =>
      each(key.replace('_', '-'), [build[key]]),
    ),
    ...(['no_cache', 'pull'] as const).flatMap((key) => (build[key] ? `--${key.replace('_', '-')}` : [])),
    place(build.context),
  ];
}

/** The result has passwords, which `COPY . .` would put into the image. */
function keepOutOf(plan: Plan, { context, dockerfile = 'Dockerfile' }: Build): void {
  const { out } = plan.options;
  if (!isWithin(out ?? plan.folder.directory, context)) return;
  const above = relative(context, plan.folder.directory);
  const prefix = above === '.' ? '' : `${above}/`;
  const entry = out ? shellWord(relative(context, out)) : `${prefix && shellWord(prefix)}"\${PWD##*/}"`;
  const own = absolute(context, `${dockerfile}.dockerignore`);
  const file = shellPath(plan, plan.folder.entry(own) ? own : absolute(context, '.dockerignore'));
  plan.work.ignores.add(`grep -qsxF ${entry} ${file} ||\n  printf '\\n%s\\n' ${entry} >> ${file}`);
}

/** Adds the command that builds a service's image, after those that it builds on, and returns the image. */
function addBuild(plan: Plan, service: string): string {
  const image = builtImage(plan, service);
  const { build } = plan.read.project.services[service] ?? {};
  if (build && !plan.work.builds.has(image)) plan.work.builds.set(image, buildWords(plan, service, build));
  if (!build) return image;
  keepOutOf(plan, build);
  const secrets = Object.values(plan.read.project.secrets).flatMap(({ file }) => file ?? []);
  for (const path of [...plan.filesRead.filter((file) => !/\.ya?ml$/.test(file)), ...secrets])
    if (isWithin(path, build.context) && plan.folder.entry(path)) plan.work.privateInBuilds.add(path);
  return image;
}

/** The service that builds a service's image, if any does. */
function builderOf({ read: { project } }: Plan, service: string): string | undefined {
  const { build, image } = project.services[service] ?? {};
  return build
    ? service
    : Object.entries(project.services).find(([, other]) => other.build && other.image === image)?.[0];
}

const architectures: Readonly<Record<string, string>> = { amd64: 'x86_64', x86_64: 'x86_64', arm64: 'aarch64' };

/**
 * Swarm pulls a tag anew, and a newer version may not open the app's data, or may migrate it for good. Any service may
 * reach that data, and any tag may have moved, so all the images of an app with data stay those that run today.
 */
export function holdImages(plan: Plan): void {
  const { work, drafts } = plan;
  if (![...drafts.values()].some(({ hasData }) => hasData) && work.outside.size === 0) return;
  for (const [service, { image }] of Object.entries(plan.read.project.services)) {
    if (!image || image.includes('@') || builderOf(plan, service) !== undefined) continue;
    const at = ['services', service, 'image'];
    const [variable, written] = [versionVariable(plan, 'DIGEST', service), plan.text(at, image)];
    const text = `${written}\${${variable}:-}`;
    const draft = drafts.get(service);
    if (draft) draft.out['image'] = text;
    const conditions = [
      ...(draft ? [`grep -qF -- ${quoted(text)} stack.yml`] : []),
      ...(namesIn(written).length > 0 ? [`[ ${shellTemplate(written) ?? "''"} = ${quoted(image)} ]`] : []),
    ];
    work.versions.set(variable, { service, key: 'image', text, fallback: '', holdsIf: conditions.join(' && ') });
    plan.gather('image-version', [], service);
  }
}

/** Compose builds or pulls the image of a service that stays with it. */
export function keepImageOutside(plan: Plan, service: string): void {
  const { build } = plan.read.project.services[service] ?? {};
  if (build) keepOutOf(plan, build);
}

export function convertImage(plan: Plan, draft: Draft): void {
  const { name, spec, path, out, constraints } = draft;
  const builder = builderOf(plan, name);
  out['image'] = builder === undefined ? plan.text([...path, 'image'], spec.image ?? '') : addBuild(plan, builder);
  if (builder !== undefined)
    plan.note('build', [...path, spec.build ? 'build' : 'image'], { image: String(out['image']) });
  for (const key of keysWith('dropped', fates.build, spec.build))
    plan.gather('dropped', [...path, 'build', key], `build.${key}`);
  if (!spec.platform) return;
  const architecture = spec.platform.split('/').flatMap((part) => architectures[part] ?? [])[0];
  if (!architecture) return plan.gather('dropped', [...path, 'platform'], 'platform');
  constraints.add(`node.platform.arch == ${architecture}`);
  plan.note('platform', [...path, 'platform'], { name: architecture });
}
