import { text, type Text } from '../../../i18n/text.ts';
import type { Probe, ProbeResult, ServiceView, TaskView, View } from '../../../lab/index.ts';
import { defineCheck, type Rule, type ValueTypes } from '../define.ts';
import { met, sentence, unmet, type Judgement } from '../predicate.ts';
import { configText, mountsOf, runningTasks, volumeFiles } from '../shared/lookup.ts';
import { polled } from '../shared/polling.ts';
import { excerpt, withService } from '../shared/sentences.ts';
import { worded } from './combinations.ts';

/* Checks on the content of files and on the output of commands. Hosts' files and commands aren't in the view, and need probes. */

/** Windows line endings match those of Unix, in both texts. */
const includes = (whole: string, part: string): boolean =>
  whole.replaceAll('\r\n', '\n').includes(part.replaceAll('\r\n', '\n'));

function probing(goal: Text, probe: Probe, judge: (result: ProbeResult | undefined, now: View) => Judgement): Rule {
  return {
    goal,
    ...polled(probe),
    begin: () => {
      // Searching a long text on each change of the view would be slow.
      let last: { result: ProbeResult | undefined; hosts: View['hosts']; judgement: Judgement } | undefined;
      return ({ now, resultOf }) => {
        const result = resultOf?.(probe);
        if (!last || last.result !== result || last.hosts !== now.hosts)
          last = { result, hosts: now.hosts, judgement: judge(result, now) };
        return last.judgement;
      };
    },
  };
}

const hostFileGoals = {
  hostFileExists: text('{host}에 {path} 파일이 있음', '{path} exists on {host}'),
  hostFileContains: text('{host}의 {path} 파일에 {want} 내용이 있음', '{path} on {host} contains {want}'),
};
const hostFileMessages = {
  readingFile: text('{host}의 {path} 파일을 확인하고 있어요.', 'Checking {path} on {host}.'),
  noHostFile: text('{host}에 아직 {path} 파일이 없어요.', "{path} doesn't exist on {host} yet."),
  hostFileLacks: text(
    '{host}의 {path} 파일에 아직 {want|이/가} 없어요.',
    "{path} on {host} doesn't contain {want} yet.",
  ),
};

function hostFileRule(host: string, path: string, part?: string): Rule {
  const values = { host, path, want: excerpt(part ?? '') };
  const goal = sentence(part === undefined ? hostFileGoals.hostFileExists : hostFileGoals.hostFileContains, values);
  return probing(goal, { type: 'file', host, path }, (result) => {
    if (!result) return unmet(hostFileMessages.readingFile, values);
    if (result.text === undefined) return unmet(hostFileMessages.noHostFile, values);
    return includes(result.text, part ?? '') ? met : unmet(hostFileMessages.hostFileLacks, values);
  });
}

const placeOptions = (is: ValueTypes) => ({
  host: is.hostOrFirst("Looks on this host. The default is the lab's first host."),
  service: is.optional(
    is.name,
    'Looks in every running task of this service. The file must be a config or in a volume.',
  ),
  volume: is.optional(is.name, "Looks in this volume on any host. The path starts at the volume's root."),
});

export const fileAlone = defineCheck('file', {
  description: 'It exists.',
  options: placeOptions,
  exclusive: ['host', 'service', 'volume'],
  goals: { ...hostFileGoals, fileExistsIn: text('{place}에 {path} 파일이 있음', '{path} exists in {place}') },
  messages: {
    ...hostFileMessages,
    noFileIn: text('{place}에 아직 {path} 파일이 없어요.', "{path} doesn't exist in {place} yet."),
  },
  create: ({ goals, messages }, path, { host, service, volume }) => {
    const place = service ?? volume;
    if (place === undefined) return hostFileRule(host, path);
    const [goal, message] = [goals.fileExistsIn, messages.noFileIn].map((each) => sentence(each, { place, path }));
    return worded(fileContains(path, '', { service, volume }), goal!, message);
  },
});

/** The content of the file at an absolute path in a task's container; undefined unless it's a config or in a volume. */
function fileOfTask(now: View, service: ServiceView, { containerId = '', upToDate }: TaskView, path: string) {
  const config = upToDate ? mountsOf(service, 'config').find(({ target }) => target === path)?.source : undefined;
  if (config !== undefined) return configText(now, config);
  const { host = '', mounts = [] } = now.containers[containerId] ?? {};
  const mount = mounts.find(({ Type, Destination }) => Type === 'volume' && path.startsWith(`${Destination}/`));
  return mount && now.hosts[host]?.volumeFiles[`${mount.Name ?? ''}${path.slice(mount.Destination.length)}`];
}

export const fileContains = defineCheck('file.contains', {
  description: 'The file contains this text.',
  value: (is) => is.text,
  options: placeOptions,
  exclusive: ['host', 'service', 'volume'],
  goals: {
    fileContains: text('{service}의 {path} 파일에 {text|이/가} 있음', '{path} in {service} contains {text}'),
    volumeContains: text(
      '{volume} 볼륨의 {path} 파일에 {text|이/가} 있음',
      '{path} in the volume {volume} contains {text}',
    ),
  },
  messages: {
    file: text(
      '{service}의 {target} 파일에 아직 {have|이/가} 없어요.',
      "{target} in {service} doesn't contain {have} yet.",
    ),
    noFile: text(
      '{volume} 볼륨에 {have|이/가} 들어 있는 {target} 파일이 없어요.',
      'The {volume} volume has no {target} that contains {have}.',
    ),
  },
  create: ({ goals, messages }, path, part, { host, service, volume }) => {
    if (service !== undefined)
      return {
        goal: sentence(goals.fileContains, { service, path, text: part }),
        judge: withService(service, (found, now) => {
          const tasks = runningTasks(now, service);
          const holds = tasks.length > 0 && tasks.every((task) => fileOfTask(now, found, task, path)?.includes(part));
          return holds ? met : unmet(messages.file, { service, target: path, have: part });
        }),
      };
    if (volume === undefined) return hostFileRule(host, path, part);
    return {
      goal: sentence(goals.volumeContains, { volume, path, text: part }),
      judge: (now) =>
        volumeFiles(now, volume, path).some((content) => content.includes(part))
          ? met
          : unmet(messages.noFile, { volume, target: path, have: part }),
    };
  },
});

export const runAlone = defineCheck('run', {
  description: 'It succeeds on the first host.',
  options: (is) => ({
    prints: is.optional(is.text, 'Its standard output or standard error contains this text.'),
    exit: is.optional(is.exitCode, 'Its exit code. The default is 0, or any code if you give `prints`.'),
    host: is.hostOrFirst("Runs it on this host. The default is the lab's first host."),
  }),
  goals: {
    succeeds: text('{host}에서 {command} 명령이 성공함', '{command} succeeds on {host}'),
    exits: text(
      '{host}에서 {command} 명령이 종료 코드 {exit|으로/로} 끝남',
      '{command} on {host} exits with code {exit}',
    ),
    prints: text('{host}에서 {command} 명령이 {want} 내용을 출력함', '{command} on {host} prints {want}'),
    printsAndExits: text(
      '{host}에서 {command} 명령이 {want} 내용을 출력하고 종료 코드 {exit|으로/로} 끝남',
      '{command} on {host} prints {want} and exits with code {exit}',
    ),
  },
  messages: {
    notRun: text(
      '다른 조건이 모두 맞으면 명령을 자동으로 실행해서 확인해요.',
      'A command will check this for you once everything else is in place.',
    ),
    hostOff: text(
      '{host}의 전원이 꺼져 있어서 {command} 명령을 실행할 수 없어요.',
      "{command} can't run because {host} is powered off.",
    ),
    timedOut: text('{command} 명령이 30초 안에 끝나지 않았어요.', "{command} didn't finish within 30 seconds."),
    silent: text(
      '{command} 명령이 아무것도 출력하지 않고 종료 코드 {exit|으로/로} 끝나요.',
      '{command} prints nothing and exits with code {exit}.',
    ),
    otherOutput: text('{command} 명령의 출력은 지금 {have|이에요/예요}.', 'Right now, {command} prints {have}.'),
    otherExit: text(
      '{command} 명령이 {have|을/를} 출력하고 종료 코드 {exit|으로/로} 끝나요.',
      'Right now, {command} exits with code {exit} and prints {have}.',
    ),
  },
  create: ({ goals, messages }, line, { host, prints, exit = prints === undefined ? 0 : undefined }) => {
    const withoutOutput = exit === 0 ? goals.succeeds : goals.exits;
    const withOutput = exit === undefined ? goals.prints : goals.printsAndExits;
    const wanted = { host, command: excerpt(line), want: excerpt(prints ?? ''), exit: exit ?? 0 };
    const goal = sentence(prints === undefined ? withoutOutput : withOutput, wanted);
    const command = excerpt(line, 60);
    return probing(goal, { type: 'command', host, command: line }, (result, now) => {
      if (now.hosts[host]?.powered === false) return unmet(messages.hostOff, { host, command });
      if (!result) return { ...unmet(messages.notRun), waitsForOthers: true };
      if (result.exit === undefined) return unmet(messages.timedOut, { command });
      const { text: output = '' } = result;
      if (includes(output, prints ?? '') && result.exit === (exit ?? result.exit)) return met;
      const values = { command, have: excerpt(output, 80), exit: result.exit };
      if (values.have === '') return unmet(messages.silent, values);
      return unmet(result.exit === 0 && !exit ? messages.otherOutput : messages.otherExit, values);
    });
  },
});
