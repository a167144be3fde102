import type { TaskView, View } from '../../lab/index.ts';
import { wrongOrder } from './order.ts';
import { imageMeant } from './nearest-image.ts';
import { say, type Text } from '../model/text.ts';
import { unpulledImage } from './unpulled-image.ts';

/** A command that waits for something that will not happen. */
export interface StuckCommand {
  readonly host: string;
  readonly command: string;
  readonly message: Text;
}

/** Microseconds that a task may wait for a node until a command that waits for it counts as stuck. */
const patience = 10_000_000;

/** So many ended tasks of a new service show that its container cannot run. */
const crashes = 3;

const isRunning = ({ state }: TaskView): boolean => state === 'running';

/** Finds a `docker service` command that waits for ever, because its tasks cannot start. */
export function findStuckCommand({ terminals, swarm, clock }: View): StuckCommand | undefined {
  const tasks = Object.values(swarm?.tasks ?? {}).filter((task) => task.upToDate);
  for (const { host, idle, running: command } of Object.values(terminals)) {
    if (idle || !/^docker service (?:create|update|scale)\b/.test(command)) continue;
    const words = command.split(/[ =]/);
    const own = tasks.filter(({ serviceName }) => words.includes(serviceName));
    const unpulled = own.map(unpulledImage).find((each) => each !== undefined);
    if (unpulled !== undefined) return { host, command, message: say(notPulled, { image: unpulled }) };
    const image = missingImage(tasks, words);
    // The tasks of a job are meant to end.
    const isJob = /\bmode[ =]\S*job\b/.test(command);
    const ended = own.filter(({ state }) => state === 'failed' || (state === 'complete' && !isJob)).length;
    const isCrashing = /^docker service create\b/.test(command) && ended >= crashes && !own.some(isRunning);
    const slip = image !== undefined || isCrashing ? wrongOrder(command) : undefined;
    if (slip) return { host, command, message: { ko: `${slip.ko} ${again.ko}`, en: `${slip.en} ${again.en}` } };
    if (image !== undefined) return { host, command, message: imageMessage(image) };
    if (isCrashing) return { host, command, message: say(crashing, { S: own[0]!.serviceName }) };
    const waits = own.find((task) => isImageMissing(task) || isWaiting(task, clock.now));
    if (waits) return { host, command, message: say(waiting, { S: waits.serviceName }) };
  }
  return undefined;
}

const isImageMissing = ({ state, error }: TaskView): boolean =>
  state === 'rejected' && error.startsWith('No such image');

/** The missing image that the command names. */
function missingImage(tasks: readonly TaskView[], words: readonly string[]): string | undefined {
  const images = tasks.filter(isImageMissing).map(({ image }) => image.split('@')[0]!);
  return images.find((image) => words.some((word) => word === image || `${word}:latest` === image));
}

/** Whether no node takes the task. */
const isWaiting = ({ state, error, createdAt }: TaskView, now: number): boolean =>
  state === 'pending' && error.includes('no suitable node') && now - createdAt >= patience;

function imageMessage(image: string): Text {
  const meant = imageMeant(image);
  return meant === undefined ? say(missing, { image }) : say(misspelt, { image, meant });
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
  ko: '레지스트리에 {image} 이미지가 없어서 이 명령은 끝나지 않아요. {meant|을/를} 쓰려던 건가요? Ctrl+C를 누르고 고치세요.',
  en: "{image} isn't in the registry, so this command will never finish. Did you mean {meant}? Press Ctrl+C, then fix it.",
};

const again: Text = { ko: 'Ctrl+C를 누르고 고치세요.', en: 'Press Ctrl+C, then fix it.' };

const crashing: Text = {
  ko: '{S}의 컨테이너가 시작하자마자 종료돼서 이 명령이 끝나지 않아요. Ctrl+C를 누르고 `docker service logs {S}` 명령으로 이유를 확인해 보세요.',
  en: 'The {S} containers exit as soon as they start, so this command keeps waiting. Press Ctrl+C, then find out why with `docker service logs {S}`.',
};

const waiting: Text = {
  ko: '{S}의 태스크가 시작되지 않아서 이 명령이 끝나지 않아요. Ctrl+C를 누르고 `docker service ps --no-trunc {S}` 명령으로 이유를 확인해 보세요.',
  en: "The {S} tasks aren't starting, so this command keeps waiting. Press Ctrl+C, then find out why with `docker service ps --no-trunc {S}`.",
};

/** Advice for a shell that waits for the end of a quote. */
export const openQuote = (quote: string): Text =>
  say(
    {
      ko: '따옴표({quote})가 닫히지 않아서 셸이 나머지를 기다려요. 닫고 Enter를 누르거나, Ctrl+C를 누르고 다시 입력하세요.',
      en: 'A quote ({quote}) is still open, so the shell is waiting for more. Close it and press Enter, or press Ctrl+C and start over.',
    },
    { quote },
  );
