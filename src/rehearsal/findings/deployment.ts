import { faultsOf } from '../../lab/compose-files.ts';
import { say, type Text } from '../../lessons/text.ts';
import type { Cure, Place } from '../types.ts';
import { guessesIn } from '../unchecked.ts';
import {
  at,
  buildFor,
  contentFor,
  hasFiles,
  hasUnknownFiles,
  linesFor,
  quote,
  typed,
  written,
  type Context,
  type Draft,
  type Rule,
} from './context.ts';

/* Findings about the deployment: what Docker refuses, and which services do not come up. */

/** The line of an error in the files' text; undefined where the text alone does not show it. */
function faultIn({ files }: Context): Place | undefined {
  for (const { name, text } of files) {
    const [fault] = faultsOf(text);
    if (fault) return { file: name, line: text.slice(0, fault.from).split('\n').length };
  }
  return undefined;
}

/** The first line with a name that an error mentions: in quotes, after a colon at its end, or a path. */
function mentionedIn({ files }: Context, message: string): Place | undefined {
  const [, quoted, path, last] = /"([^"]+)"|\.\/([^\s:]+)|: ([\w.-]+)$/.exec(message) ?? [];
  const name = quoted ?? path ?? last;
  if (name === undefined) return undefined;
  for (const { name: file, text } of files) {
    const line = text.split('\n').findIndex((each) => each.includes(name));
    if (line >= 0) return { file, line: line + 1 };
  }
  return undefined;
}

/** The command that creates what a file expects in the swarm, by Docker's error. */
function creation(message: string): Cure | undefined {
  const [, network] = /network "([^"]+)" is declared as external, but could not be found/.exec(message) ?? [];
  if (network !== undefined) return { commands: [`docker network create -d overlay ${network}`] };
  const [, kind, name] = /(secret|config) not found: (\S+)/.exec(message) ?? [];
  return kind === undefined ? undefined : { commands: [`docker ${kind} create ${name ?? ''} FILE`] };
}

const changedFile = /failed to update (config|secret) (\S+): .*only updates to Labels are allowed/;
const takenPort = /failed to (?:create|update) service (\S+): .*port '(\d+)' is already in use by service '([^']+)'/;

const targetOf = (context: Context, service: string, port: string): number =>
  contentFor(context, service).ports?.find(({ published }) => String(published) === port)?.target ?? 80;

/** The next port that no service of the files publishes. */
function freePort({ content }: Context, after: number): number {
  const used = Object.values(content.services ?? {}).flatMap(({ ports = [] }) =>
    ports.map(({ published }) => published),
  );
  let port = after + 1;
  while (used.includes(port)) port++;
  return port;
}

/** A port that another service has, which may be one that the files no longer have. */
function portTaken(context: Context, service: string, port: string, owner: string): Draft {
  const { name: stack, changes } = context.facts;
  const isLeft = changes.some((each) => each.change === 'left' && `${stack}_${each.service}` === owner);
  const options = context.files.map(({ name }) => `-c ${typed(name)}`).join(' ');
  return {
    kind: 'port-taken',
    weight: 'serious',
    ...at(context, service, `ports.${port}:`, 'ports'),
    what: say(
      isLeft
        ? {
            ko: '{port}번 포트는 파일에서 빠진 {owner} 서비스가 아직 쓰고 있어요. --prune을 붙이면 파일에 없는 서비스를 모두 지운 다음에 배포해요.',
            en: 'Port {port} is still published by the service {owner}, which the file no longer has. --prune first removes all such services.',
          }
        : {
            ko: '{port}번 포트는 이미 {owner} 서비스가 쓰고 있어요. 포트 하나는 스웜 전체에서 서비스 하나만 공개할 수 있으니, 이 줄의 포트를 바꾸세요.',
            en: 'Port {port} is already published by the service {owner}. In a swarm, only one service can publish a port: write another one in place of this line.',
          },
      { port, owner },
    ),
    cure: isLeft
      ? { commands: [`docker stack deploy --prune ${options} ${stack}`] }
      : linesFor(service, { ports: [`${freePort(context, Number(port))}:${targetOf(context, service, port)}`] }),
    lesson: 'ingress#busy-port',
  };
}

export const refusal: Rule = (context) => {
  const { refusal: message, name: stack, deployedAt } = context.facts;
  if (message === undefined) return [];
  const moment = { trial: 'release', at: deployedAt };
  const [, kind, object = ''] = changedFile.exec(message) ?? [];
  if (kind !== undefined) {
    const key = object.replace(`${stack}_`, '');
    const place = context.lines.lineOf([`${kind}s`, key]);
    return [
      {
        kind: 'changed-file',
        weight: 'serious',
        ...(place ? { place } : {}),
        what: say(
          {
            ko: '{key}의 내용이 바뀌었는데 이름은 그대로예요. 스웜의 컨피그와 시크릿은 내용을 바꿀 수 없어서, Docker가 배포를 중단해요.',
            en: 'The content of {key} has changed, but not its name. Configs and secrets of a swarm cannot change, so Docker stops the deployment.',
          },
          { key },
        ),
        cure: { lines: written({ [`${kind}s`]: { [key]: { name: `${object}_v2` } } }) },
        lesson: 'stack-data#new-config',
        moment,
      },
    ];
  }
  const [, taken = '', port = '', owner = ''] = takenPort.exec(message) ?? [];
  if (taken !== '') return [{ ...portTaken(context, taken.replace(`${stack}_`, ''), port, owner), moment }];
  const [, unnamed] = /service (\S+): no image specified/.exec(message) ?? [];
  const created = creation(message);
  const cure = unnamed === undefined ? created : buildFor(context, unnamed);
  const place = faultIn(context) ?? mentionedIn(context, message);
  return [
    {
      kind: created ? 'missing-object' : 'refused',
      weight: 'serious',
      ...(unnamed === undefined ? (place ? { place } : {}) : at(context, unnamed, 'build')),
      what: say(
        { ko: 'Docker가 이 파일을 거부해요: {message}', en: 'Docker refuses this file: {message}' },
        { message: (quote(context, message).split('\n').at(-1) ?? '').trim() },
      ),
      ...(cure ? { cure } : {}),
      lesson: created ? 'stack-data#networks' : 'stacks#deploy',
      moment,
    },
  ];
};

interface Reason {
  readonly pattern: RegExp;
  readonly kind: string;
  readonly keys: readonly string[];
  readonly what: Text;
  readonly lesson: string;
  readonly cure?: object;
}

/** Why tasks do not run, by the errors that `docker service ps` shows. The first that fits is used. */
const reasons: readonly Reason[] = [
  {
    pattern: /insufficient resources/,
    kind: 'too-large',
    keys: ['deploy.resources.reservations', 'deploy.resources'],
    what: {
      ko: '{S|이/가} 예약하려는 CPU나 메모리가 남아 있는 노드가 없어서, 태스크가 Pending으로 남아요.',
      en: 'No node has as much CPU or memory left as {S} reserves, so its tasks stay pending.',
    },
    lesson: 'placement#reserve',
    cure: { deploy: { resources: { reservations: { cpus: '0.5', memory: '256M' } } } },
  },
  {
    pattern: /max replicas per node/,
    kind: 'no-place',
    keys: ['deploy.placement.max_replicas_per_node', 'deploy.replicas'],
    what: {
      ko: '{S|이/가} 요구하는 태스크 수가 노드 수와 max_replicas_per_node로 가능한 수보다 많아요.',
      en: '{S} wants more tasks than its max_replicas_per_node allows on these nodes.',
    },
    lesson: 'placement#max',
  },
  {
    pattern: /constraints not satisfied|no suitable node/,
    kind: 'no-node',
    keys: ['deploy.placement.constraints', 'deploy.placement'],
    what: {
      ko: '{S}의 배치 제약 조건에 맞는 노드가 없어요: {why}',
      en: 'No node satisfies the constraints of {S}: {why}',
    },
    lesson: 'placement#label',
  },
  {
    pattern: /No such image|manifest unknown|pull access denied/,
    kind: 'no-image',
    keys: ['image'],
    what: {
      ko: '{S}의 이미지를 받을 수 없어요: {why}',
      en: 'The image of {S} cannot be pulled: {why}',
    },
    lesson: 'failed-updates#paused',
  },
  {
    pattern: /unhealthy/,
    kind: 'unhealthy',
    keys: ['healthcheck', 'image'],
    what: {
      ko: '{S}의 헬스 체크가 계속 실패해요: {why}',
      en: 'The health check of {S} keeps failing: {why}',
    },
    lesson: 'health-checks#add-check',
  },
  {
    pattern: /./,
    kind: 'not-up',
    keys: ['image'],
    what: { ko: '{S}의 태스크가 계속 실행되지 못해요: {why}', en: 'The tasks of {S} do not stay up: {why}' },
    lesson: 'self-healing',
  },
];

export const late: Rule = (context) =>
  context.facts.notUp.flatMap(({ service, why }): Draft[] => {
    const reason = reasons.find(({ pattern }) => pattern.test(why));
    if (!reason) return [];
    const { kind, keys, what, lesson, cure } = reason;
    return [
      {
        kind,
        weight: 'serious',
        ...at(context, service, ...keys),
        what: say(what, { S: service, why: quote(context, why) }),
        ...(cure ? { cure: linesFor(service, cure) } : {}),
        lesson,
        moment: { trial: 'release', at: context.facts.deployedAt },
      },
    ];
  });

/** What is said of a silent port, by the files that its service mounts. */
const silence = {
  none: {
    ko: '{S|은/는} 실행 중이지만 {port}번 포트가 응답하지 않아요. 컨테이너 안의 {target}번 포트에서 듣는 프로그램이 있는지 확인하세요.',
    en: '{S} runs, but port {port} does not answer. Check that its program listens on port {target} in the container.',
  },
  known: {
    ko: '{S|은/는} 실행 중이지만 여기서는 {port}번 포트가 응답하지 않아요. 마운트하는 설정 파일에서 프로그램이 컨테이너 안의 {target}번 포트를 열도록 했는지 확인하세요.',
    en: '{S} runs, but port {port} does not answer here. Check that its mounted files make its program listen on port {target} in the container.',
  },
  unknown: {
    ko: '{S}의 {port}번 포트는 확인하지 못했어요. 마운트하는 설정 파일의 내용을 여기서는 알 수 없어요. 그 설정으로 프로그램이 컨테이너 안의 {target}번 포트에서 듣는지 확인하세요.',
    en: 'Port {port} of {S} could not be tried: what its mounted files say is unknown here. Check that they make its program listen on port {target} in the container.',
  },
  guessed: {
    ko: '{S}의 {port}번 포트는 확인하지 못했어요. 변수 {variable}의 값을 여기서는 알 수 없거든요. 그 값으로 프로그램이 컨테이너 안의 {target}번 포트에서 듣는지 확인하세요.',
    en: 'Port {port} of {S} could not be checked, because the variable {variable} has no value here. Make sure that its program listens on port {target} in the container.',
  },
} as const;

/** Published ports behind which nothing answers although the service runs. */
export const silentPorts: Rule = (context) =>
  context.facts.silentPorts.flatMap((port): Draft[] => {
    const [service] =
      Object.entries(context.content.services ?? {}).find(([, { ports = [] }]) =>
        ports.some(({ published }) => published === port),
      ) ?? [];
    // A service that does not run has a finding of its own.
    if (service === undefined || context.facts.notUp.some((each) => each.service === service)) return [];
    const target = targetOf(context, service, String(port));
    // A program may listen where its own files say, which the rehearsal may not have, or not understand.
    const files = hasUnknownFiles(context, service) ? 'unknown' : hasFiles(context, service) ? 'known' : 'none';
    const guesses = guessesIn(contentFor(context, service), context.variables ?? []);
    const variable = guesses.find(({ name }) => /PORT|ADDR|LISTEN|BIND|ENTRY_?POINT/i.test(name))?.name;
    const cause = variable === undefined ? files : 'guessed';
    return [
      {
        kind: 'silent-port',
        weight: cause === 'none' ? 'serious' : 'note',
        ...at(context, service, `ports.${port}:`, 'ports'),
        what: say(silence[cause], { S: service, port, target, variable: variable ?? '' }),
        lesson: 'ingress#publish',
        moment: { trial: 'release', at: context.facts.deployedAt },
      },
    ];
  });
