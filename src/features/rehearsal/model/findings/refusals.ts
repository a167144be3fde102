import { faultsOf } from '../../../../lab/compose-files.ts';
import { say } from '../../../../lessons/model/text.ts';
import type { Place, Suggestion } from '../types.ts';
import { buildFor } from './build.ts';
import { adding, at, contentFor, linesFor, quote, shellWord, whenDeployed } from './context.ts';
import type { Context, Draft, Rule } from './context.ts';
import { aboutVariable, variablesBehind, variableUsedIn } from './guessed-variables.ts';
import { isOld, raisedVersion, raiseVersion, sufficient } from './version.ts';

/* Findings about files that Docker refuses. */

type Refusal = Omit<Draft, 'weight'>;

/** The line of an error in the files' text; undefined where the text alone doesn't show it. */
function faultIn({ files }: Context): Place | undefined {
  for (const { name, text } of files) {
    const [fault] = faultsOf(text);
    if (fault) return { file: name, line: text.slice(0, fault.from).split('\n').length };
  }
  return undefined;
}

/** The first line with a name that an error mentions: in quotes, after a colon at its end, or as a path. */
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

/** The command that creates the object that Docker's error says is missing. */
function creation(message: string): Suggestion | undefined {
  const [, network] = /network "([^"]+)" is declared as external, but could not be found/.exec(message) ?? [];
  if (network !== undefined) return { commands: [`docker network create -d overlay ${shellWord(network)}`] };
  const [, kind, name = ''] = /(secret|config) not found: (\S+)/.exec(message) ?? [];
  return kind === undefined ? undefined : { commands: [`docker ${kind} create ${shellWord(name)} FILE`] };
}

/** The next port that no service in the files publishes. */
function freePort({ content }: Context, after: number): number {
  const used = Object.values(content.services ?? {}).flatMap(({ ports = [] }) => ports.map((each) => each.published));
  let port = after + 1;
  while (used.includes(port)) port++;
  return port;
}

/** A port that another service has, which may be one that the files no longer have. */
function takenPort(context: Context, message: string): Refusal | undefined {
  const pattern = /failed to (?:create|update) service (\S+): .*port '(\d+)' is already in use by service '([^']+)'/;
  const [, name, port = '', owner = ''] = pattern.exec(message) ?? [];
  if (name === undefined) return undefined;
  const { name: stack, changes } = context.facts;
  const service = name.replace(`${stack}_`, '');
  const isLeft = changes.some((each) => each.change === 'left' && `${stack}_${each.service}` === owner);
  const options = context.files.map((file) => `-c ${shellWord(file.name)}`).join(' ');
  const target = contentFor(context, service).ports?.find(({ published }) => String(published) === port)?.target ?? 80;
  return {
    kind: 'port-taken',
    ...at(context, service, `ports.${port}:`, 'ports'),
    what: say(
      isLeft
        ? {
            ko: '{port}번 포트는 파일에서 빠진 {owner} 서비스가 아직 쓰고 있어요. --prune을 붙이면 파일에 없는 서비스를 먼저 지우고 배포해요.',
            en: 'Port {port} is still published by {owner}, which is no longer in the file. Deploy with --prune to remove such services first.',
          }
        : {
            ko: '{port}번 포트는 이미 {owner} 서비스가 쓰고 있어요. 한 포트는 스웜 전체에서 서비스 하나만 공개할 수 있으니 다른 포트를 쓰세요.',
            en: 'Port {port} is already published by the service {owner}. Only one service in a swarm can publish a port, so choose another one.',
          },
      { port, owner },
    ),
    suggestion: isLeft
      ? { commands: [`docker stack deploy --prune ${options} ${shellWord(stack)}`] }
      : linesFor(service, { ports: [`${freePort(context, Number(port))}:${target}`] }),
    lesson: 'ingress#busy-port',
  };
}

/** A config or secret with new content under its old name. */
function changedFile(context: Context, message: string): Refusal | undefined {
  const [, kind, name = ''] = /failed to update (config|secret) (\S+): .*only updates to Labels/.exec(message) ?? [];
  if (kind !== 'config' && kind !== 'secret') return undefined;
  const named = Object.entries(context.content[`${kind}s`] ?? {}).find(([, each]) => each?.name === name);
  const key = named?.[0] ?? name.replace(`${context.facts.name}_`, '');
  const place = context.lines.lineOf([`${kind}s`, key]);
  const [, base = name, version = '1'] = /^(.*)_v(\d+)$/.exec(name) ?? [];
  const next = `${base}_v${Number(version) + 1}`;
  const summary = say(
    { ko: '{key}의 이름을 {next|으로/로} 바꿔요.', en: 'Give {key} the name {next}.' },
    { key, next },
  );
  return {
    kind: 'changed-file',
    ...(place ? { place } : {}),
    what: say(
      {
        ko: '{key}의 내용은 바뀌었는데 이름이 그대로예요. 스웜의 컨피그와 시크릿은 수정할 수 없어서 Docker가 배포를 중단해요.',
        en: "The content of {key} has changed, but its name hasn't. Configs and secrets are immutable, so Docker stops the deployment.",
      },
      { key },
    ),
    ...adding({ [`${kind}s`]: { [key]: { name: next } } }, summary),
    lesson: 'stack-data#new-config',
  };
}

/** Whether the files would be valid in a newer version of the format. */
function needsNewerVersion({ lines, files }: Context): boolean {
  const raised = (text: string): string => text.replace(/^(\ufeff?version\s*:\s*).*/m, `$1"${sufficient}"`);
  return isOld(lines.textOf(['version']) ?? '') && files.every(({ text }) => faultsOf(raised(text)).length === 0);
}

/** A service with neither `image` nor `build`, as in a file that only overrides another. */
function withoutImage(context: Context, message: string): Refusal | undefined {
  const [, service] = /service (\S+): no image specified/.exec(message) ?? [];
  const has = (key: string): boolean => context.lines.has(['services', service ?? '', key]);
  if (service === undefined || has('build') || has('image')) return undefined;
  const what = {
    ko: '{S}에 image가 없어서 Docker가 이 파일을 거부해요. 다른 파일을 덮어쓰는 파일이라면 이미지가 적힌 파일도 함께 넘기세요.',
    en: 'Docker refuses this file, because {S} has no image. If the file overrides another that names the image, pass that one too.',
  };
  return { kind: 'refused', ...at(context, service), what: say(what, { S: service }), lesson: 'stacks#deploy' };
}

function otherRefusal(context: Context, message: string): Refusal {
  const [, unnamed] = /service (\S+): no image specified/.exec(message) ?? [];
  const created = creation(message);
  const suggestion = unnamed === undefined ? created : buildFor(context, unnamed);
  const fault = faultIn(context);
  const place = fault ?? mentionedIn(context, message);
  return {
    kind: created ? 'missing-object' : 'refused',
    ...(unnamed === undefined ? (place ? { place } : {}) : at(context, unnamed, 'build')),
    what: say(
      { ko: 'Docker가 이 파일을 거부해요: {message}', en: 'Docker refuses this file: {message}' },
      { message: (quote(context, message).split('\n').at(-1) ?? '').trim() },
    ),
    ...(suggestion ? { suggestion } : {}),
    ...(fault && needsNewerVersion(context) ? { proposal: { summary: raisedVersion, edits: [raiseVersion] } } : {}),
    lesson: created ? 'stack-data#networks' : 'stacks#deploy',
  };
}

export const refusal: Rule = (context) => {
  const { refusal: message } = context.facts;
  if (message === undefined) return [];
  const found =
    changedFile(context, message) ??
    takenPort(context, message) ??
    withoutImage(context, message) ??
    otherRefusal(context, message);
  const { file, line = 0 } = found.place ?? {};
  const source = context.files.find(({ name }) => name === file)?.text.split('\n')[line - 1];
  // Errors in the text alone are found without looking at any variable.
  const guess = faultIn(context)
    ? undefined
    : aboutVariable(variableUsedIn(context, source) ?? variablesBehind(context, message.split('\n').at(-1) ?? '')[0]);
  const severity = message.includes('not emulated by Swarmbox') ? 'warning' : 'error';
  return [{ ...found, severity, guess, weight: 'serious', ...whenDeployed(context) }];
};
