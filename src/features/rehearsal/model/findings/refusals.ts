import { blame, faultsOf, syntaxErrorIn } from '../../../../lab/rules/compose-files.ts';
import { say } from '../../../../i18n/text.ts';
import { readFiles } from '../lines.ts';
import { dataOf } from '../parse.ts';
import type { Suggestion } from '../types.ts';
import { shellWord } from '../../../../shell/shell-word.ts';
import { reportsLimit } from '../../../../lab/rules/limits.ts';
import { buildFor } from './build.ts';
import { adding, at, contentFor, joined, linesFor, quote, whenDeployed } from './context.ts';
import type { Context, Draft, Rule } from './context.ts';
import { aboutVariable, variablesBehind, variableUsedIn } from './guessed-variables.ts';
import { aboutName } from './guesses.ts';
import { isOld, raisedVersion, raiseVersion, sufficient } from './version.ts';

/* Findings about files that Docker refuses. */

type Refusal = Omit<Draft, 'weight'>;

/** What to write instead, for the commonest errors. */
const advice: readonly (readonly [error: RegExp, en: string, ko: string])[] = [
  [/depends_on must be/, 'Remove depends_on, which Swarm ignores.', '스웜은 depends_on을 무시하니 지우세요.'],
  [/\(root\) .* name is/, 'Remove it: the command names the stack.', '스택 이름은 명령에서 정하니 이 줄은 지우세요.'],
  [/property include |extends:/, 'Pass several files with -c instead.', '대신 -c로 파일을 여러 개 넘기세요.'],
  [/property (profiles|platform|pull_policy|develop) /, 'Only Compose has this key.', 'Compose 전용 키예요.'],
  [/property (cpus|mem_reservation|pids_limit) /, 'Use deploy.resources.', 'deploy.resources를 쓰세요.'],
  [
    /invalid env file .* contains whitespaces/,
    'Write each line of an env_file as NAME=value, without export or quotes.',
    'env_file의 각 줄은 export나 따옴표 없이 NAME=value 형식으로 쓰세요.',
  ],
  [/key "<<" already/, 'Merge several anchors with <<: [*a, *b].', '앵커 여러 개는 <<: [*a, *b]로 합치세요.'],
  [
    /property (restart_policy|replicas|placement|resources|update_config) /,
    'It belongs right under deploy.',
    'deploy 바로 아래에 쓰세요.',
  ],
  [/file version: /, 'Write version: "3.8", or remove the line.', 'version: "3.8"로 쓰거나 이 줄을 지우세요.'],
  [/(cpus|version|user) must be a string|invalid map key/, 'Put the value in quotes.', '값을 따옴표로 감싸세요.'],
  [/json: unsupported type/, 'Put the key in quotes.', '키를 따옴표로 감싸세요.'],
  [/must be a integer/, 'Write a whole number without quotes.', '따옴표 없이 정수로 쓰세요.'],
  [/'duration'/, 'Give it a unit, as in 30s.', '30s처럼 단위를 붙이세요.'],
  [/invalid memory/, 'Give it a unit, as in 512M.', '512M처럼 단위를 붙이세요.'],
  [/: undefined \w+ "/, "Declare it at the file's top level too.", '파일의 최상위에도 선언하세요.'],
  [/cannot be used with services/, 'Write driver: overlay.', 'driver: overlay로 쓰세요.'],
  [/invalid RestartCondition/, 'Use any, on-failure or none.', 'any, on-failure, none 중 하나를 쓰세요.'],
  [/cannot start any token/, 'Indent with spaces, and quote values.', '공백으로 들여 쓰고, 값은 따옴표로 감싸세요.'],
  [
    /no image specified/,
    "Swarm doesn't build images, so name one. If the file overrides another that names the image, pass that one too.",
    '스웜은 이미지를 빌드하지 않으니 image를 적으세요. 다른 파일을 덮어쓰는 파일이라면 그 파일도 함께 넘기세요.',
  ],
  [/mode change is not/, 'Remove the service first, or rename it.', '서비스를 먼저 지우거나 이름을 바꾸세요.'],
];

/** The same for what editors and merges leave in the lines around an error. */
const leftovers: typeof advice = [
  [/^(<{7}|={7}|>{7})/m, 'Resolve the merge conflict.', '병합 충돌을 먼저 해결하세요.'],
  [/^[ \w:-]*\u00a0/m, 'Replace the non-breaking spaces.', '줄 바꿈 없는 공백(NBSP)을 일반 공백으로 바꾸세요.'],
  [/^[^#\n]*[-:[,] ?[“‘]/m, 'Replace the curly quotes.', '둥근 따옴표를 곧은 따옴표로 바꾸세요.'],
];

/** Docker's error without the warnings before it. Only a few errors have several lines. */
const errorIn = (output: string): string =>
  /^(yaml: |[Cc]ompose file contains|decoding failed|failed to )[^]*|.*(?![^])/m.exec(output)?.[0] ?? output;

/** `blame` repeats the client's checks, which throw their errors as client 28 words them. */
const asThrown = (error: string): string =>
  error
    .replace(/^compose file/, 'Compose file')
    .replace('unknown mode', 'Unknown mode')
    .replace(/invalid restart policy: unknown policy '(.*?)' .*/, 'unknown restart policy: $1');

/** The line that an error is about, and its service. */
function sourceOf({ files, facts, variables }: Context, error: string): Pick<Draft, 'place' | 'service'> {
  for (const { name: file, text } of files) {
    const line = syntaxErrorIn(text)?.line;
    if (line) return { place: { file, line } };
  }
  const contents = files.map(({ text }) => dataOf(text));
  const { file = 0, path = [] } = blame(asThrown(error), contents, facts.name, (name) => variables.values[name]) ?? {};
  const place = readFiles(files.slice(file, file + 1)).lineOf(path);
  const [section, service] = path;
  return { ...(place && { place }), ...(section === 'services' && typeof service === 'string' && { service }) };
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

const changingVariable = /\$\{?(?!\w*(STACK|PROJECT|NAME|ENV|PREFIX)\b)\w/;
const versioned = {
  ko: '이름에 든 변수의 값이 이번 배포에서 바뀐다면 문제없어요. 스웜을 가져오면(--swarm) 확실해져요.',
  en: 'Ignore this if the variable in its name changes with this release. Import your swarm (--swarm) to be sure.',
};

/** A config or secret with new content under its old name. */
function changedFile(context: Context, message: string): Refusal | undefined {
  const [, kind, name = ''] = /failed to update (config|secret) (\S+): .*only updates to Labels/.exec(message) ?? [];
  if (kind !== 'config' && kind !== 'secret') return undefined;
  const named = Object.entries(context.content[`${kind}s`] ?? {}).find(([, each]) => each?.name === name);
  const key = named?.[0] ?? name.replace(`${context.facts.name}_`, '');
  const place = context.lines.lineOf([`${kind}s`, key]);
  const [, base = name, version = '1'] = /^(.*)_v(\d+)$/.exec(name) ?? [];
  const isVersioned =
    changingVariable.test(context.lines.textOf([`${kind}s`, key, 'name']) ?? '') && context.swarm !== 'imported';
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
        ko: '{key}의 내용은 바뀌었는데 이름이 그대로예요. 스웜의 컨피그와 시크릿은 수정할 수 없어서 Docker가 배포를 중단해요. 새 이름을 붙이세요.',
        en: "The content of {key} has changed, but its name hasn't. Configs and secrets are immutable, so Docker stops the deployment. Give it a new name.",
      },
      { key },
    ),
    ...(isVersioned ? { guess: versioned } : adding({ [`${kind}s`]: { [key]: { name: next } } }, summary)),
    lesson: 'stack-data#new-config',
  };
}

/** Whether the files would be valid in a newer version of the format. */
function needsNewerVersion({ lines, files }: Context): boolean {
  const raised = (text: string): string => text.replace(/^(\ufeff?version\s*:\s*).*/m, `$1"${sufficient}"`);
  const isValid = (edit = (text: string) => text) => files.every(({ text }) => faultsOf(edit(text)).length === 0);
  return isOld(lines.textOf(['version']) ?? '') && !isValid() && isValid(raised);
}

function otherRefusal(context: Context, message: string): Refusal {
  const [, unnamed = ''] = /service (\S+): no image specified/.exec(message) ?? [];
  const created = creation(message);
  const suggestion = contentFor(context, unnamed).build ? buildFor(context, unnamed) : created;
  const error = errorIn(message);
  const isTooOld = needsNewerVersion(context);
  const source = sourceOf(context, error);
  const { file, line = 0 } = source.place ?? {};
  const lines = context.files.find(({ name }) => name === file)?.text.split('\n') ?? [];
  const nearby = lines.slice(Math.max(0, line - 2), line + 1).join('\n');
  const [, en, ko = ''] =
    leftovers.find(([pattern]) => pattern.test(nearby)) ?? advice.find(([pattern]) => pattern.test(error)) ?? [];
  const instead = isTooOld ? raisedVersion : en !== undefined && { en, ko };
  const cause = quote(context, error).replace(/\s*\n\s*/g, ' ');
  const what = { ko: 'Docker가 이 파일을 거부해요: {cause}', en: 'Docker refuses this file: {cause}' };
  return {
    kind: created ? 'missing-object' : 'refused',
    ...source,
    what: joined(say(what, { cause: cause.replace(/\.?$/, '.') }), instead),
    ...(suggestion ? { suggestion } : {}),
    ...(isTooOld ? { proposal: { summary: raisedVersion, edits: [raiseVersion] } } : {}),
    lesson: created ? 'stack-data#rename' : 'stacks#deploy',
  };
}

export const refusal: Rule = (context) => {
  const { refusal: message } = context.facts;
  if (message === undefined) return [];
  if (context.facts.missingFiles && /^open .*: no such file or directory$/m.test(message)) return [];
  const found = changedFile(context, message) ?? takenPort(context, message) ?? otherRefusal(context, message);
  const { file, line = 0 } = found.place ?? {};
  const source = context.files.find(({ name }) => name === file)?.text.split('\n')[line - 1];
  // Errors in the text alone are found without looking at any variable.
  const isCertain = context.files.some(({ text }) => faultsOf(text).some((fault) => message.includes(fault.message)));
  const variable = variableUsedIn(context, source) ?? variablesBehind(context, errorIn(message))[0];
  const name = /63 characters|only 64/.test(message) ? aboutName(context) : undefined;
  const guess = found.guess ?? name ?? (isCertain ? undefined : aboutVariable(variable));
  const severity = reportsLimit(message, 'refused') ? 'warning' : 'error';
  return [{ ...found, severity, guess, weight: 'serious', ...whenDeployed(context) }];
};
