import { say, type Text } from '../../../../lessons/model/text.ts';
import type { Problem } from '../observations.ts';
import type { ServiceContent } from '../stack-content.ts';
import { repositoryOf } from '../supply/index.ts';
import { programSettings } from '../unchecked.ts';
import type { VariableUse } from '../variables.ts';
import { contentFor, hasChanged, type Context } from './context.ts';
import { aboutVariable, variableIn, variablesBehind, variableUsedIn } from './guessed-variables.ts';
import { constraintsOf, isPinned } from './services.ts';

/*
 * Finds out whether a failure may come from something that the rehearsal made up. Each function returns a sentence that says
 * so, or undefined if a real swarm would fail in the same way.
 */

const texts = {
  standIn: {
    ko: '실제 이미지 대신 대역 이미지를 실행해서 생긴 문제일 수 있어요.',
    en: 'This may only happen here, because a stand-in ran instead of the real image.',
  },
  files: {
    ko: '서비스가 읽는 파일이나 시크릿의 실제 내용을 몰라서 생긴 문제일 수 있어요.',
    en: "This may only happen here, because the rehearsal doesn't have the real files or secrets that the service reads.",
  },
  outside: {
    ko: '서비스가 접속하는 호스트가 리허설에는 없어서 생긴 문제일 수 있어요.',
    en: "This may only happen here, because the service connects to a host that isn't running in the rehearsal.",
  },
  imitation: {
    ko: '이미지 속 프로그램을 흉내만 내기 때문에 생긴 문제일 수 있어요.',
    en: "This may only happen here, because Swarmbox only imitates the image's programs.",
  },
  registry: {
    ko: '사내 레지스트리이거나 Swarmbox가 모르는 이미지라면 실제로는 문제없을 수 있어요.',
    en: "This may only happen here, if the image is private or Swarmbox doesn't know it.",
  },
  stackName: {
    ko: '{S} 서비스를 다른 스택 이름으로 찾고 있어요. 실제로 그 이름으로 배포한다면 리허설에서도 같은 스택 이름(--name)을 쓰세요.',
    en: "It looks up {S} under another stack name. If that's the name you deploy with, give the rehearsal the same one (--name).",
  },
  nodes: {
    ko: '리허설이 가정한 노드 구성 때문일 수 있으니 --swarm으로 실제 스웜에서 확인하세요.',
    en: 'This depends on the nodes that the rehearsal assumed. Use --swarm to check against your own.',
  },
} satisfies Record<string, Text>;

export const isStandIn = (context: Context, service: string): boolean =>
  context.standIns?.includes(repositoryOf(contentFor(context, service).image ?? '')) ?? false;

/** The files, secrets and configs of a service whose contents were invented. */
export function inventedFiles(context: Context, service: string): string[] {
  const { content, supplied } = context;
  const { configs = [], secrets = [], volumes = [], env_file: envFiles = [] } = contentFor(context, service);
  const isInvented = (path?: string): boolean => supplied.some(({ kind, name }) => kind === 'file' && name === path);
  const isEnvFile = (path: string): boolean =>
    supplied.some(({ kind, name }) => kind === 'file' && name.endsWith(path.replace(/^[./]*\//, '/')));
  return [
    ...configs.flatMap(({ source }) => {
      const { external, file } = content.configs?.[source] ?? {};
      return (external && context.swarm !== 'imported') || isInvented(file) ? [source] : [];
    }),
    // Secrets never have their real content.
    ...secrets.map(({ source }) => source),
    ...volumes.flatMap(({ type, source = '' }) => (type === 'bind' && isInvented(source) ? [source] : [])),
    ...envFiles.filter(isEnvFile),
  ];
}

/**
 * For a task that no node takes, or that goes to another node than before.
 *
 * @param withAnyCount whether it would happen with any number of nodes, as long as several match its constraints
 */
export function guessAboutNodes(context: Context, service: string, withAnyCount = false): Text | undefined {
  const content = contentFor(context, service);
  const variable = variableIn(context, service, 'deploy.placement');
  if (variable) return aboutVariable(variable);
  if (context.swarm === 'imported' || isPinned(content)) return undefined;
  return (context.swarm === 'enlarged' && !withAnyCount) || constraintsOf(content).length > 0 ? texts.nodes : undefined;
}

/** Constraints that some real node might satisfy, although no invented one does. */
const plausible =
  /^\s*(node\.role\s*[!=]=\s*(manager|worker)\s*$|(node\.(id|ip|hostname|platform\.(os|arch))|(node|engine)\.labels\.\S+?)\s*[!=]=)/i;

function guessForPending(context: Context, { service, unmet }: Problem): Text | undefined {
  if (context.swarm === 'imported') return guessAboutNodes(context, service);
  const content = contentFor(context, service);
  if (!constraintsOf(content).every((each) => plausible.test(each)))
    return aboutVariable(variableIn(context, service, 'deploy.placement'));
  if (unmet !== 'resources' && unmet !== 'max-replicas' && unmet !== 'ports') return texts.nodes;
  // In a first deployment, replicas that don't all fit only show that the real swarm is larger.
  const isPartlyUp = (context.observed.deployed.get(service)?.ready ?? 0) > 0;
  const othersReserve = unmet === 'resources' && Object.keys(context.content.services ?? {}).length > 1;
  const isNew = context.observed.before.size === 0 && !isPinned(content);
  return isNew && (isPartlyUp || (othersReserve && !isHuge(context, service)))
    ? texts.nodes
    : guessAboutNodes(context, service);
}

/** Whether a task reserves more than an ordinary server has. */
function isHuge({ observed }: Context, service: string): boolean {
  const { NanoCPUs = 0, MemoryBytes = 0 } =
    observed.deployed.get(service)?.spec.TaskTemplate.Resources?.Reservations ?? {};
  return NanoCPUs > 8e9 || MemoryBytes > 16 * 1024 ** 3;
}

function guessForImage(context: Context, service: string): Text | undefined {
  const variable = variableUsedIn(context, context.lines.textOf(['services', service, 'image']));
  if (variable) return aboutVariable(variable);
  const { image = '' } = contentFor(context, service);
  // A repository that the running version uses exists. Otherwise only Docker Hub's official images are known well enough.
  const running = context.observed.before.get(service);
  const isSame = repositoryOf(running?.spec.TaskTemplate.ContainerSpec?.Image ?? '') === repositoryOf(image);
  const isBuilt = context.lines.has(['services', service, 'build']);
  return !isBuilt && ((isSame && (running?.ready ?? 0) > 0) || !image.includes('/')) ? undefined : texts.registry;
}

/** Messages with which official database images refuse to start, whatever else the service has. */
const missingPassword = /Database is uninitialized and (superuser )?password/;

/** Settings that decide by themselves whether a program starts. */
const startSettings = ['command', 'entrypoint', 'healthcheck', 'user', 'read_only', 'working_dir'];

/** Images whose programs are emulated closely enough to trust their failures. Others only get a rough imitation. */
const wellEmulated =
  /^(docker\.io\/)?(library\/)?(nginx|traefik|postgres|mysql|mariadb|redis|registry|alpine|busybox|debian|ubuntu)([:@]|$)/;

/** Whether a service starts with a shell script, which may need packages or files that the lab doesn't have. */
const runsScript = ({ entrypoint = [], command = [] }: ServiceContent): boolean =>
  [entrypoint, command].flat().some((word) => /(^|\/)(ba|a)?sh$|\.sh$/.test(word));

/** For a service that looks up `STACK_SERVICE`, where the stack's name isn't the one that the rehearsal assumed. */
function guessAboutName(context: Context, problem: Problem): Text | undefined {
  const { isNameStated, swarm, observed, facts, content } = context;
  // If the user's swarm has services under this name, it's the right one.
  if (isNameStated || (swarm === 'imported' && observed.before.size > 0)) return undefined;
  const names = problem.unreached.filter((name) => !name.startsWith(`${facts.name}_`));
  const sought = Object.keys(content.services ?? {}).find((each) => names.some((name) => name.endsWith(`_${each}`)));
  return sought === undefined ? undefined : say(texts.stackName, { S: sought });
}

function guessForProgram(context: Context, problem: Problem): Text | undefined {
  const { service, why, log } = problem;
  const content = contentFor(context, service);
  const running = context.observed.before.get(service);
  if (isStandIn(context, service) || context.lines.has(['services', service, 'build'])) return texts.standIn;
  if (running?.ready === 0) return texts.imitation;
  // Guesses with which the running version works are not the cause.
  const old = JSON.stringify(running?.spec ?? '');
  const files = inventedFiles(context, service).filter((name) => !old.includes(name));
  const { volumes = [], secrets = [], environment = {} } = content;
  const hasOldData = volumes.length > 0 && (running !== undefined || context.swarm === 'imported');
  if (missingPassword.test(log) && !hasOldData && !content.env_file) {
    const passwords = Object.keys(environment).filter((key) => key.includes('PASSWORD'));
    const isPassword = ({ path }: VariableUse): boolean =>
      path[1] === service && passwords.includes(path[3]?.replace(/=.*/s, '') ?? '');
    return aboutVariable(context.variables?.find(({ uses }) => uses.some(isPassword)));
  }
  const variable = variableIn(context, service, ...programSettings);
  if (variable) return aboutVariable(variable);
  const hasExternalData = !running && volumes.some(({ source = '' }) => context.content.volumes?.[source]?.external);
  if (files.length > 0 || hasExternalData) return texts.files;
  const isImportedData = context.swarm === 'imported' && volumes.length + secrets.length > 0;
  if (isImportedData && !hasChanged(context, service, startSettings)) return texts.files;
  if (problem.unreached.length > 0 && problem.cause !== 'unhealthy' && mayNeedOthers(context, problem))
    return texts.outside;
  // A server that worked and now exits has been given something that it rejects.
  if (running && problem.cause !== 'unhealthy') return undefined;
  const isScriptCutShort =
    problem.cause === 'exited' && /not found|no such file|can(no|')t|unable to/i.test(why) && runsScript(content);
  return wellEmulated.test(content.image ?? '') && !isScriptCutShort ? undefined : texts.imitation;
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

/** For a service that didn't come up, or whose update failed. */
export function guessBehind(context: Context, problem: Problem): Text | undefined {
  const { service, cause, why } = problem;
  if (cause === 'pending') return guessForPending(context, problem);
  if (cause === 'no-image') return guessForImage(context, service);
  if (cause !== 'rejected' && cause !== 'no-path')
    return guessAboutName(context, problem) ?? guessForProgram(context, problem);
  const [variable] = variablesBehind(context, why, service);
  return aboutVariable(variable) ?? (cause === 'no-path' || why.includes('not found') ? texts.files : undefined);
}
