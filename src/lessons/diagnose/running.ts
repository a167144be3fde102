import type { ServiceView, TaskView, View } from '../../lab/index.ts';
import { wrongOrder } from './order.ts';
import { imageMeant } from './nearest-image.ts';
import { say, type Text } from '../model/text.ts';
import { unpulledImage } from './unpulled-image.ts';

/** A command that waits for something that will not happen. */
export interface StuckCommand {
  readonly host: string;
  readonly command: string;
  readonly message: Text;
  /** What's left to do once the command has been interrupted, if its output won't tell. */
  readonly afterwards?: Text;
}

/** Microseconds that a task may wait for a node until a command that waits for it counts as stuck. */
const patience = 10_000_000;

/** So many ended tasks without a running successor show that a service's containers can't run. */
const crashes = 2;

/** The commands that show progress until their services have converged, after `sudo` and the client's own options. */
const waitingCommand =
  /^(?:sudo )?docker (?:-\S+ (?:[^-]\S* )?)*(service (?:create|update|scale|rollback)|stack (?:deploy|up))\b/;

/** Finds a command that waits forever, because the tasks of its service can't start or keep ending. */
export function findStuckCommand(view: View): StuckCommand | undefined {
  for (const { host, idle, running: command } of Object.values(view.terminals))
    for (const service of idle ? [] : awaitedServices(command, view)) {
      const slip = hasFailingTasks(command, service, view) ? wrongOrder(command) : undefined;
      if (slip) {
        const values = { slip, remove: `\`docker service rm ${service.name}\`` };
        return { host, command, message: say(interruptAndStartOver, values), afterwards: say(startOver, values) };
      }
      const message = whyStuck(command, service, view);
      if (message) return { host, command, message };
    }
  return undefined;
}

/** Tells someone who enters a line too early why nothing happens, if the running command shows progress. */
export function explainTypeAhead(command: string): Text | undefined {
  const verb = waitingCommand.exec(command)?.[1];
  return verb === undefined ? undefined : say(typedAhead, { command: `docker ${verb}` });
}

function awaitedServices(command: string, { swarm }: View): ServiceView[] {
  const verb = waitingCommand.exec(command)?.[1];
  if (verb === undefined) return [];
  const services = Object.values(swarm?.services ?? {});
  const words = command.split(/[ =]/);
  if (verb.startsWith('stack'))
    return services.filter(({ spec }) => words.includes(spec.Labels['com.docker.stack.namespace'] ?? ' '));
  if (verb !== 'service create') return services.filter(({ name }) => words.includes(name));
  const given = / --name[ =](\S+)/.exec(command)?.[1];
  const named = services.filter(({ name }) => name === given);
  if (named.length > 0) return named;
  // Docker made up a name, so the service is the newest one, once that has the command's image.
  const newest = services.toSorted((a, b) => b.createdAt - a.createdAt).slice(0, 1);
  return newest.filter(({ spec }) => namesImage(command, spec.TaskTemplate.ContainerSpec?.Image ?? ''));
}

const currentTasks = (service: ServiceView, { swarm }: View): TaskView[] =>
  Object.values(swarm?.tasks ?? {}).filter((task) => task.upToDate && task.serviceId === service.id);

/** Whether a service's tasks lack the image that the command names, or keep ending. */
function hasFailingTasks(command: string, service: ServiceView, view: View): boolean {
  const tasks = currentTasks(service, view);
  return missingImage(command, tasks) !== undefined || unreplaced(service, tasks).length > 0;
}

const missingImage = (command: string, tasks: readonly TaskView[]): string | undefined =>
  tasks.find((task) => isImageMissing(task) && namesImage(command, task.image))?.image.split('@')[0];

function whyStuck(command: string, service: ServiceView, view: View): Text | undefined {
  const S = service.name;
  const tasks = currentTasks(service, view);
  const unpulled = tasks.map(unpulledImage).find((each) => each !== undefined);
  if (unpulled !== undefined && !command.includes('--with-registry-auth')) return say(notPulled, { image: unpulled });
  const image = missingImage(command, tasks);
  const ended = unreplaced(service, tasks);
  if (image !== undefined) return imageMessage(image, S);
  // A container that never started has no logs.
  if (ended.length > 0) return say(ended.every(({ state }) => state === 'rejected') ? waiting : crashing, { S });
  return tasks.some((task) => isImageMissing(task) || isWaiting(task, view.clock.now))
    ? say(waiting, { S })
    : undefined;
}

/** The ended tasks of slots in which nothing runs, if they show that the service won't converge. */
function unreplaced({ mode, update, spec }: ServiceView, tasks: readonly TaskView[]): TaskView[] {
  // An update that replaces tasks pauses, rolls back or completes by itself, which ends the command.
  if (update) return [];
  const slotOf = ({ slot, nodeId }: TaskView): number | string => (mode.startsWith('global') ? nodeId : slot);
  // The tasks of a job are meant to complete.
  const isFine = ({ state }: TaskView): boolean =>
    state === 'running' || (state === 'complete' && mode.endsWith('job'));
  const fine = new Set(tasks.filter(isFine).map(slotOf));
  const ended = tasks.filter((task) => /^(failed|complete|rejected)$/.test(task.state) && !fine.has(slotOf(task)));
  const condition = spec.TaskTemplate.RestartPolicy?.Condition;
  const isFinal =
    condition === 'none' || (condition === 'on-failure' && ended.some(({ state }) => state === 'complete'));
  return isFinal || ended.length >= crashes ? ended : [];
}

const isImageMissing = ({ state, error }: TaskView): boolean =>
  state === 'rejected' && error.startsWith('No such image');

const namesImage = (command: string, image: string): boolean =>
  command.split(/[ =]/).some((word) => [word, `${word}:latest`].includes(image.split('@')[0]!));

/** Whether no node takes the task. */
const isWaiting = ({ state, error, createdAt }: TaskView, now: number): boolean =>
  state === 'pending' && error.includes('no suitable node') && now - createdAt >= patience;

function imageMessage(image: string, S: string): Text {
  const meant = imageMeant(image);
  return meant === undefined
    ? say(missing, { image })
    : say(misspelt, { image, meant, fix: `\`docker service update --image ${meant} ${S}\`` });
}

const missing: Text = {
  ko: '레지스트리에 `{image}` 이미지가 없어서 이 명령은 끝나지 않아요. Ctrl+C를 누르고 이미지 이름을 확인해 보세요.',
  en: "`{image}` isn't in the registry, so this command will never finish. Press Ctrl+C and check the name.",
};

const notPulled: Text = {
  ko: '노드가 `{image}` 이미지를 내려받지 못해서 이 명령은 끝나지 않아요. Ctrl+C를 누르세요. 로그인이 필요한 레지스트리라면 `--with-registry-auth`를 붙여야 해요.',
  en: "The nodes can't pull `{image}`, so this command will never finish. Press Ctrl+C. If the registry requires a login, add `--with-registry-auth`.",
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
  ko: '`{S}`의 컨테이너가 떴다가 금방 종료돼서 이 명령은 끝나지 않아요. Ctrl+C를 누르고 `docker service logs {S}` 명령으로 로그를 읽어 보세요.',
  en: "The `{S}` containers don't stay up, so this command will never finish. Press Ctrl+C, then read the logs with `docker service logs {S}`.",
};

const waiting: Text = {
  ko: '`{S}`의 태스크가 시작되지 않아서 이 명령이 끝나지 않아요. Ctrl+C를 누르고 `docker service ps --no-trunc {S}` 명령으로 이유를 확인해 보세요.',
  en: "The `{S}` tasks aren't starting, so this command keeps waiting. Press Ctrl+C, then find out why with `docker service ps --no-trunc {S}`.",
};

const typedAhead: Text = {
  ko: '`{command}` 명령이 아직 실행 중이에요. 방금 입력한 내용은 이 명령이 끝난 뒤에 실행돼요.',
  en: '`{command}` is still running. What you typed will run when it finishes.',
};
