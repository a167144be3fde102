import { repositoryOf } from '../../../../lab/rules/workloads.ts';
import { catalogue } from '../../../../lab/rules/image-names.ts';
import { say, type Text } from '../../../../i18n/text.ts';
import type { Problem } from '../observations.ts';
import type { ServiceContent } from '../stack-content.ts';
import { folder } from '../supply/index.ts';
import { programSettings } from '../unchecked.ts';
import { variablesAt, type VariableUse } from '../variables.ts';
import { contentFor, hasChanged, type Context } from './context.ts';
import { aboutVariable, guessAt, variablesBehind } from './guessed-variables.ts';
import { constraintsOf, dataMounts, isPinned, pinsOf } from './services.ts';

/*
 * Finds out whether a failure may come from something that the rehearsal made up. Each function returns a sentence that says
 * so and what would settle it, or undefined if a real swarm would fail in the same way.
 */

const texts = {
  image: {
    ko: '이미지 속 프로그램을 흉내만 내기 때문일 수 있어요. 실제 이미지를 실행해 봐야 알 수 있어요.',
    en: "That may be because Swarmbox only imitates the image's programs. Run the real image to be sure.",
  },
  files: {
    ko: '{name}의 실제 내용을 몰라서 생긴 문제일 수 있어요.',
    en: "This depends on the real contents of {name}, which the rehearsal doesn't have.",
  },
  outside: {
    ko: '접속하려는 호스트가 리허설에는 없기 때문일 수 있어요. 다른 스택의 서비스라면 스웜을 가져와서(--swarm) 확인하세요.',
    en: "It connects to a host that isn't running in the rehearsal. If that's in another stack, import your swarm (--swarm) to be sure.",
  },
  registry: {
    ko: '비공개 이미지이거나 Swarmbox가 모르는 버전일 수 있으니 docker manifest inspect로 확인하세요.',
    en: "The image may be private, or a version that Swarmbox doesn't know. Run docker manifest inspect to be sure.",
  },
  name: {
    ko: '스택 이름을 {name|으로/로} 가정한 결과예요. 실제 스택 이름(--name)을 지정하면 확실해져요.',
    en: "This assumes that the stack is named {name}. Set the stack's name (--name) to be sure.",
  },
  hosts: {
    ko: '노드를 {n}대로 가정한 결과예요. 노드 수(--hosts)를 지정하면 확실해져요.',
    en: 'This assumes {n} {n|node|nodes}. Set the number of nodes (--hosts) to be sure.',
  },
  managers: {
    ko: '매니저가 몇 대인지에 따라 달라요. 노드 수(--hosts)와 매니저 수(--managers)를 지정하면 확실해져요.',
    en: 'This depends on how many nodes are managers. Set both numbers (--hosts, --managers) to be sure.',
  },
  size: {
    ko: '노드의 사양을 가정한 결과예요. 사양(--cpus, --memory)을 지정하거나 스웜을 가져오면(--swarm) 확실해져요.',
    en: 'This depends on the size of your nodes. Set it (--cpus, --memory) or import your swarm (--swarm) to be sure.',
  },
  nodes: {
    ko: '제약 조건에 맞는 노드가 무엇인지에 따라 달라요. 스웜을 가져오면(--swarm) 확실해져요.',
    en: 'This depends on which of your nodes can run it. Import your swarm (--swarm) to be sure.',
  },
  port: {
    ko: '리허설의 노드에서는 host 모드 포트가 이미 쓰이고 있어요. 실제 노드에서는 ss -ltn으로 확인하세요.',
    en: "Its host-mode port is in use on the rehearsal's nodes. Run ss -ltn on yours to be sure.",
  },
  start: {
    ko: '이미지가 뜨는 데 걸리는 시간(--starts-in)을 지정하면 확실해져요.',
    en: 'This depends on how long the image takes to start. Set that (--starts-in) to be sure.',
  },
} satisfies Record<string, Text>;

/** Whether the rehearsal doesn't know what is inside a service's image. */
export const isStandIn = (context: Context, service: string): boolean =>
  context.standIns.includes(repositoryOf(contentFor(context, service).image ?? '')) ||
  contentFor(context, service).build !== undefined;

/** The mounts, secrets and external configs of a service whose contents were invented. */
function inventedFiles(context: Context, service: string): string[] {
  const { content, supplied } = context;
  const { configs = [], secrets = [], volumes = [] } = contentFor(context, service);
  const isInvented = (path: string): boolean => supplied.some(({ kind, name }) => kind === 'file' && name === path);
  return [
    ...configs.flatMap(({ source }) =>
      content.configs?.[source]?.external && context.swarm !== 'imported' ? source : [],
    ),
    // Secrets never have their real content.
    ...secrets.map(({ source }) => source),
    ...volumes.flatMap(({ type, source = '' }) => (type === 'bind' && isInvented(source) ? [source] : [])),
  ];
}

const aboutFile = (name: string | undefined): Text | undefined =>
  name === undefined ? undefined : say(texts.files, { name: name.replace(`${folder}/`, './') });

const guessAboutFiles = (context: Context, service: string): Text | undefined =>
  aboutFile(inventedFiles(context, service)[0]);

export const guessAboutStart = (context: Context, service: string): Text | undefined =>
  isStandIn(context, service) && context.stated.startsIn === undefined ? texts.start : undefined;

export const aboutName = ({ stated, facts: { name } }: Context): Text | undefined =>
  stated.name ? undefined : say(texts.name, { name });

/** For two full names of a service or volume that would be the same if the stack had another name. */
export function guessAboutName(context: Context, a = '', b = ''): Text | undefined {
  const { name } = context.facts;
  const [own, other] = a.startsWith(`${name}_`) ? [a, b] : [b, a];
  const isAlike = own.startsWith(`${name}_`) && a !== b && other.endsWith(own.slice(name.length));
  return isAlike ? aboutName(context) : undefined;
}

/** For names that would be services of this stack if it had another name. */
const guessAboutServices = (context: Context, names: readonly string[]): Text | undefined =>
  Object.keys(context.content.services ?? {})
    .flatMap((service) => names.map((name) => guessAboutName(context, `${context.facts.name}_${service}`, name)))
    .find(Boolean);

/** If an imported swarm runs this stack under another name, nothing in it is really new. */
export const guessAboutStack = (context: Context): Text | undefined =>
  context.running ? undefined : guessAboutServices(context, context.observed.names);

/** @param needsIdentity whether it matters which nodes can run the service, and not only how many */
export function guessAboutNodes(context: Context, service: string, needsIdentity = false): Text | undefined {
  const { swarm, stated, observed } = context;
  const content = contentFor(context, service);
  const variable = guessAt(context, service, 'deploy.placement', 'deploy.replicas', 'deploy.resources');
  if (variable || swarm === 'imported' || (isPinned(content) && !needsIdentity)) return variable;
  const isRoleUnknown = constraintsOf(content).length > 0 && stated.managers === undefined && stated.hosts !== 1;
  if (needsIdentity || (swarm === 'enlarged' && stated.hosts === 1) || pinsOf(content).length > 0) return texts.nodes;
  if (isRoleUnknown) return constraintsOf(content).join().includes('node.role') ? texts.managers : texts.nodes;
  return stated.hosts === undefined ? say(texts.hosts, { n: observed.roles.length }) : undefined;
}

/** Constraints that some real node might satisfy, although no invented one does. */
const plausible =
  /^\s*(node\.role\s*[!=]=\s*(manager|worker)\s*$|(node\.(id|ip|hostname|platform\.(os|arch))|(node|engine)\.labels\.\S+?)\s*[!=]=)/i;

export function guessForPending(
  context: Context,
  { service, unmet }: Pick<Problem, 'service' | 'unmet'>,
): Text | undefined {
  const { swarm, stated, observed } = context;
  const content = contentFor(context, service);
  const variable = guessAt(context, service, 'deploy.placement', 'deploy.resources');
  if (variable || swarm === 'imported' || !constraintsOf(content).every((each) => plausible.test(each)))
    return variable;
  if (unmet !== 'resources' && unmet !== 'max-replicas' && unmet !== 'ports') return texts.nodes;
  const { spec, ready } = observed.deployed.get(service) ?? {};
  const { NanoCPUs = 0, MemoryBytes = 0 } = (unmet === 'resources' && spec?.TaskTemplate.Resources?.Reservations) || {};
  if (!ready && (NanoCPUs / 1e9 > (stated.cpus ?? Infinity) || MemoryBytes / 2 ** 30 > (stated.memory ?? Infinity)))
    return undefined;
  if ((NanoCPUs > 0 && !stated.cpus) || (MemoryBytes > 0 && !stated.memory)) return texts.size;
  // A global service needs room on every node, so it doesn't matter how many there are.
  return content.deploy?.mode === 'global' ? undefined : guessAboutNodes(context, service);
}

/** Swarmbox's list of images is a snapshot, so it's only sure of typos in official ones, such as `ngnix` or `nginx:1.255`. */
function guessForImage(context: Context, service: string): Text | undefined {
  const { image = '' } = contentFor(context, service);
  const releases = catalogue.get(repositoryOf(image))?.tags.releases ?? '';
  const highest = (text = ''): number => Math.max(...(text.replace(/@\S+/g, '').match(/\d+/g) ?? []).map(Number));
  const isWithinReach = /:.*\d/.test(image) && highest(/:v?([\d.]*)/.exec(image)?.[1]) < highest(releases) + 30;
  const mayExist = image.includes('/') || isWithinReach;
  return guessAt(context, service, 'image') ?? (mayExist || isStandIn(context, service) ? texts.registry : undefined);
}

/** Messages with which official images refuse to start, whatever else the service has. */
const missingPassword = /Database is uninitialized and (superuser )?password/;
const wrongVersion = /in 18\+, these Docker images|has been removed in v3/;

/** Settings that decide by themselves whether a program starts. */
const startSettings = ['command', 'entrypoint', 'healthcheck', 'user', 'read_only', 'working_dir'];

/** Images whose programs are emulated closely enough to trust their failures. Others only get a rough imitation. */
const wellEmulated =
  /^(docker\.io\/)?(library\/)?(nginx|traefik(?!:v?1)|postgres|mysql|mariadb|redis|registry|alpine|busybox|debian|ubuntu)([:@]|$)/;

/** Whether a service starts with a shell script, which may need packages or files that the lab doesn't have. */
const runsScript = ({ entrypoint = [], command = [] }: ServiceContent): boolean =>
  [entrypoint, command].flat().some((word) => /(^|\/)(ba|a)?sh$|\.sh$/.test(word));

/** Whether a database refuses to start for lack of a password, which its old data couldn't supply. */
function lacksPassword(context: Context, { service, log }: Problem): boolean {
  const content = contentFor(context, service);
  const mayHaveRun = context.observed.before.has(service) || context.swarm === 'imported';
  const hasOldData = dataMounts(content).some(({ type }) => type === 'bind' || mayHaveRun);
  return missingPassword.test(log) && !hasOldData;
}

function guessAboutPassword(context: Context, service: string): Text | undefined {
  const passwords = Object.keys(contentFor(context, service).environment ?? {}).filter((key) =>
    key.includes('PASSWORD'),
  );
  const isPassword = ({ path }: VariableUse): boolean =>
    path[1] === service && passwords.includes(path[3]?.replace(/=.*/s, '') ?? '');
  return aboutVariable(context.variables.assumed.find(({ uses }) => uses.some(isPassword)));
}

/** A variable or a file that was made up for a program. Those with which its running version works are not the cause. */
function guessAboutInputs(context: Context, service: string): Text | undefined {
  const running = context.observed.before.get(service);
  const { volumes = [], secrets = [] } = contentFor(context, service);
  const changed = programSettings.filter((key) => !running || hasChanged(context, service, [key]));
  const old = JSON.stringify(running?.spec ?? '');
  const newFile = inventedFiles(context, service).find((name) => !old.includes(name));
  const external = volumes.find(({ source = '' }) => !running && context.content.volumes?.[source]?.external);
  // An imported swarm comes without the contents of its volumes and secrets.
  const lacksData = context.swarm === 'imported' && !hasChanged(context, service, startSettings);
  const emptied = lacksData ? (volumes[0]?.target ?? secrets[0]?.source) : undefined;
  return guessAt(context, service, ...changed, 'image') ?? aboutFile(newFile ?? external?.source ?? emptied);
}

/** Whether the real image would fail in the same way as its imitation. */
function isFaithful(context: Context, { service, cause, why }: Problem): boolean {
  const content = contentFor(context, service);
  const isCutShort = cause === 'unhealthy' || /not found|no such file|can(no|')t|unable to/i.test(why);
  if (isCutShort && runsScript(content)) return false;
  // A server that worked and now exits has been given something that it rejects.
  return (context.observed.before.has(service) && cause !== 'unhealthy') || wellEmulated.test(content.image ?? '');
}

/** The first case that applies decides. If it names no guess, the failure is certain. */
function guessForProgram(context: Context, problem: Problem): Text | undefined {
  const { service, cause, why, unreached } = problem;
  const running = context.observed.before.get(service);
  const input = guessAboutInputs(context, service);
  const cases: readonly (readonly [applies: boolean, guess: Text | undefined])[] = [
    [why.includes('failed to bind host port') && !running, texts.port],
    [isStandIn(context, service) || running?.ready === 0, texts.image],
    [wrongVersion.test(why), guessAt(context, service, 'image')],
    [lacksPassword(context, problem), guessAboutPassword(context, service)],
    [input !== undefined, input],
    [unreached.length > 0 && cause !== 'unhealthy' && mayNeedOthers(context, problem), texts.outside],
    [!isFaithful(context, problem), texts.image],
  ];
  return cases.find(([applies]) => applies)?.[1];
}

/** Whether the host that a service couldn't reach may belong to another stack, to the internet, or to a failing service. */
function mayNeedOthers(context: Context, { service, unreached }: Problem): boolean {
  const { networks = {} } = contentFor(context, service);
  const failing = context.observed.problems.flatMap((each) => (each.service === service ? [] : each.service));
  return (
    Object.keys(networks).some((key) => context.content.networks?.[key]?.external) ||
    unreached.some((host) => host.includes('.')) ||
    failing.length > 0
  );
}

/** For a published port that doesn't respond. A program may listen where its files or variables say. */
export function guessForPort(context: Context, service: string): Text | undefined {
  const variables = variablesAt(context.variables.assumed, service, [...programSettings, 'ports']);
  const isKnown = wellEmulated.test(contentFor(context, service).image ?? '') && !isStandIn(context, service);
  return (
    aboutVariable(
      variables.find(({ name, source }) => source === 'guess' && /PORT|ADDR|LISTEN|BIND|ENTRY_?POINT/i.test(name)),
    ) ??
    guessAboutFiles(context, service) ??
    (isKnown ? undefined : texts.image)
  );
}

/** For a service that didn't come up, or whose update failed. */
export function guessBehind(context: Context, problem: Problem): Text | undefined {
  const { service, cause, why } = problem;
  if (cause === 'pending') return guessForPending(context, problem);
  if (cause === 'no-image') return guessForImage(context, service);
  if (cause !== 'rejected' && cause !== 'no-path')
    return guessAboutServices(context, problem.unreached) ?? guessForProgram(context, problem);
  const [variable] = variablesBehind(context, why, service);
  return (
    aboutVariable(variable) ??
    (cause === 'no-path' || why.includes('not found') ? (guessAboutFiles(context, service) ?? texts.nodes) : undefined)
  );
}
