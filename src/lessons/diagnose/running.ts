import type { ServiceView, TaskView, View } from '../../lab/index.ts';
import type { Chain, EventKind, WhyQuestion } from '../../lab/why/types.ts';
import { leadingDocker, programOf } from '../../shell/invocations.ts';
import { failedPull, pullTips } from './images.ts';
import { wrongOrder } from './order.ts';
import { imageMeant } from './nearest-image.ts';
import { say, type Text } from '../../i18n/text.ts';

/** A command that waits for something that will not happen. */
export interface StuckCommand {
  readonly host: string;
  readonly command: string;
  readonly question?: WhyQuestion | undefined;
  readonly message: Text;
  /** What's left to do once the command has been interrupted, if its output won't tell. */
  readonly afterwards?: Text;
}

/** Microseconds that a task may wait for a node until a command that waits for it counts as stuck. */
const patience = 10_000_000;

/** So many ended tasks without a running successor show that a service's containers can't run. */
const crashes = 2;

/** The commands that show progress until their services have converged. */
const waitingCommands = ['service create', 'service update', 'service scale', 'service rollback', 'stack deploy'];

/**
 * Finds a command that waits forever, because the tasks of its service can't start or keep ending.
 * @param chain the lab's answer to the `question` found in this view. Without it, the message names no cause
 */
export function findStuckCommand(view: View, chain?: Chain): StuckCommand | undefined {
  for (const { host, idle, running: command } of Object.values(view.terminals))
    for (const service of idle ? [] : awaitedServices(command, view)) {
      const tasks = currentTasks(service, view);
      const failed = lastFailure(service, tasks);
      const slip = failed && wrongOrder(command);
      if (slip) {
        const values = { slip, remove: `\`docker service rm ${service.name}\`` };
        return { host, command, message: say(interruptAndStartOver, values), afterwards: say(startOver, values) };
      }
      if (!failed && !tasks.some((task) => isWaiting(task, view.clock.now))) continue;
      const message = whyStuck(command, service.name, chain);
      return { host, command, message, question: failed && { about: 'task', id: failed.id } };
    }
  return undefined;
}

/** Tells someone who enters a line too early why nothing happens, if the running command doesn't read it. */
export function explainTypeAhead(command: string): Text | undefined {
  if (leadingDocker(command, 'run')?.has('-d', '--detach', '-i', '--interactive') === false) return inForeground;
  const docker = leadingDocker(command, ...waitingCommands);
  return docker && say(typedAhead, { command: `docker ${docker.name}` });
}

/** Explains a command that is reading the keyboard without a prompt, which looks as if it hung. */
export function explainSilentReader(command: string): Text | undefined {
  const docker = leadingDocker(command);
  const isSilent = docker
    ? /^(secret create|config create|stack deploy|stack config|(image )?(build|load))$/.test(docker.name) ||
      docker.has('--password-stdin')
    : /^(cat|tee|grep|sed|awk|sort|head|tail|wc|base64|jq)$/.test(programOf(command));
  return isSilent ? readsKeyboard : undefined;
}

const readsKeyboard: Text = {
  ko: '이 명령은 파일이나 파이프가 없어서 키보드 입력을 기다리고 있어요. 내용을 입력하고 새 줄에서 Ctrl+D를 누르거나, Ctrl+C로 취소하세요.',
  en: 'This command has no file or pipe to read, so it’s waiting for you to type. End your text with Ctrl+D on a new line, or cancel with Ctrl+C.',
};

const inContainer: Text = {
  ko: '지금은 컨테이너 안의 셸이라서 `docker` 명령이 없어요. `exit`로 호스트에 돌아온 뒤 다시 실행하세요.',
  en: 'This shell is inside a container, which has no `docker`. Type `exit` to return to the host, and try again there.',
};

/** Explains why a shell that the running command has opened doesn't know `docker`. */
export const explainMissingDocker = (command: string): Text | undefined =>
  leadingDocker(command, 'exec', 'run')?.has('-i', '--interactive') ? inContainer : undefined;

function awaitedServices(command: string, { swarm }: View): ServiceView[] {
  const docker = leadingDocker(command, ...waitingCommands);
  if (!docker) return [];
  const services = Object.values(swarm?.services ?? {});
  const targets = docker.operands.map((operand) => operand.split('=')[0]);
  if (docker.name === 'stack deploy')
    return services.filter(({ spec }) => targets.includes(spec.Labels['com.docker.stack.namespace']));
  if (docker.name !== 'service create') return services.filter(({ name }) => targets.includes(name));
  const given = docker.value('--name');
  const named = services.filter(({ name }) => name === given);
  if (named.length > 0) return named;
  // Docker made up a name, so the service is the newest one, once that has the command's image.
  const newest = services.toSorted((a, b) => b.createdAt - a.createdAt).slice(0, 1);
  return newest.filter(({ spec }) => namesImage(command, spec.TaskTemplate.ContainerSpec?.Image ?? ''));
}

const currentTasks = (service: ServiceView, { swarm }: View): TaskView[] =>
  Object.values(swarm?.tasks ?? {}).filter((task) => task.upToDate && task.serviceId === service.id);

/** A program that exits by itself may have logged why. */
const exits: ReadonlySet<EventKind> = new Set(['container.crashed', 'container.exited', 'container.finished']);

function whyStuck(command: string, service: string, chain: Chain | undefined): Text {
  if (chain?.events.some(({ kind, facts }) => exits.has(kind) && facts['service'] === service))
    return say(crashing, { service });
  const pull = failedPull(chain);
  if (!pull || (pull.reason === 'missing' && !namesImage(command, pull.image))) return say(waiting, { service });
  const meant = pull.reason === 'missing' && imageMeant(pull.image);
  return meant
    ? say(misspelt, { ...pull, meant, fix: `\`docker service update --image ${meant} ${service}\`` })
    : say(interrupt, { tip: say(pullTips[pull.reason].message, pull) });
}

/** The newest ended task of the slots in which nothing runs, if they show that the service won't converge. */
function lastFailure({ mode, update }: ServiceView, tasks: readonly TaskView[]): TaskView | undefined {
  const slotOf = ({ slot, nodeId }: TaskView): number | string => (mode.startsWith('global') ? nodeId : slot);
  // The tasks of a job are meant to complete.
  const isFine = ({ state }: TaskView): boolean =>
    state === 'running' || (state === 'complete' && mode.endsWith('job'));
  const fine = new Set(tasks.filter(isFine).map(slotOf));
  const ended = tasks.filter((task) => /^(failed|complete|rejected)$/.test(task.state) && !fine.has(slotOf(task)));
  const [last] = ended.sort((a, b) => b.createdAt - a.createdAt);
  // Unless an update is told to continue, a rejected task pauses it or rolls it back.
  if (!last || last.state === 'rejected') return update && update.state !== 'completed' ? undefined : last;
  const isFinal = tasks.every((task) => slotOf(task) !== slotOf(last) || task.desiredState === 'shutdown');
  // An update that replaces tasks pauses, rolls back or completes by itself, which ends the command.
  return !update && (isFinal || ended.length >= crashes) ? last : undefined;
}

const namesImage = (command: string, image: string): boolean =>
  command.split(/[ =]/).some((word) => [word, `${word}:latest`].includes(image.split('@')[0]!));

/** Whether no node takes the task. */
const isWaiting = ({ state, error, createdAt }: TaskView, now: number): boolean =>
  state === 'pending' && error !== '' && now - createdAt >= patience;

const interrupt: Text = {
  ko: '이 명령은 계속 기다리기만 하니 Ctrl+C를 누르세요. {tip}',
  en: 'This command will keep waiting, so press Ctrl+C. {tip}',
};

const misspelt: Text = {
  ko: '레지스트리에 {image} 이미지가 없어서 이 명령은 끝나지 않아요. {meant|을/를} 쓰려던 건가요? 서비스는 이미 있으니 Ctrl+C를 누르고 {fix} 명령으로 고치세요.',
  en: "{image} isn't in the registry, so this command will never finish. Did you mean {meant}? Press Ctrl+C. The service already exists, so fix it with {fix}.",
};

const startOver: Text = {
  ko: '{slip} {remove} 명령으로 잘못 만든 서비스를 지운 다음, 다시 만드세요.',
  en: '{slip} Remove the service with {remove}, and create it again.',
};

const interruptAndStartOver: Text = {
  ko: '{slip} Ctrl+C를 누르고 {remove} 명령으로 잘못 만든 서비스를 지운 다음, 다시 만드세요.',
  en: '{slip} Press Ctrl+C, remove the service with {remove}, and create it again.',
};

const crashing: Text = {
  ko: '`{service}`의 컨테이너가 떴다가 금방 종료돼서 이 명령은 끝나지 않아요. Ctrl+C를 누르고 `docker service logs {service}` 명령으로 로그를 읽어 보세요.',
  en: "The `{service}` containers don't stay up, so this command will never finish. Press Ctrl+C, then read the logs with `docker service logs {service}`.",
};

const waiting: Text = {
  ko: '`{service}`의 태스크가 제대로 뜨지 않아서 이 명령이 끝나지 않아요. Ctrl+C를 누르고 `docker service ps --no-trunc {service}` 명령으로 이유를 확인해 보세요.',
  en: "The `{service}` tasks aren't coming up, so this command keeps waiting. Press Ctrl+C, then find out why with `docker service ps --no-trunc {service}`.",
};

const inForeground: Text = {
  ko: '`-d` 없이 띄운 컨테이너가 끝날 때까지는 다른 명령을 실행할 수 없어요. 서버라면 Ctrl+C로 멈추고 `-d`를 붙여 다시 띄우세요.',
  en: "Without `-d`, a container keeps the terminal until it ends. If it's a server, stop it with Ctrl+C, and run it again with `-d`.",
};

const typedAhead: Text = {
  ko: '`{command}` 명령이 아직 실행 중이에요. 방금 입력한 내용은 이 명령이 끝난 뒤에 실행돼요.',
  en: '`{command}` is still running. What you typed will run when it finishes.',
};
