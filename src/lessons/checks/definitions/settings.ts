import { say, text, type Text } from '../../../i18n/text.ts';
import type { ServiceView } from '../../../lab/index.ts';
import { mostLogBytes } from '../../../lab/rules/logs.ts';
import { defineCheck, type ValueTypes } from '../define.ts';
import { met, satisfies, sentence, unmet, type Compared, type Comparison } from '../predicate.ts';
import type { ValueType } from '../reading/values.ts';
import { serviceNamed } from '../shared/lookup.ts';
import { boundOf, sharedTerms, wantedValue, withService } from '../shared/sentences.ts';

/* Checks on a service's spec. Most are named after the flag that changes the setting. */

/** Durations are in nanoseconds, and memory is in bytes. Undefined means that the setting has no value. */
export type SettingValue = string | number | undefined;

const settingGoals = {
  fieldSet: text('{service}에 {field|을/를} 설정함', "{service}'s {field} is set"),
  fieldUnset: text('{service}에 {field|이/가} 없음', '{service} has no {field}'),
  fieldIs: text('{service}의 {field|을/를} {value|으로/로} 설정함', "{service}'s {field} is {value}"),
  fieldAtLeast: text('{service}의 {field|을/를} {value} 이상으로 설정함', "{service}'s {field} is at least {value}"),
  fieldAtMost: text('{service}의 {field|을/를} {value} 이하로 설정함', "{service}'s {field} is at most {value}"),
  fieldCompared: text('{service}의 {field}: {bound}', "{service}'s {field} is {bound}"),
};
const settingMessages = {
  spec: text(
    '{service}의 {path|은/는} 지금 {have|이에요/예요}. {want|이어야/여야} 해요.',
    "{service}'s {path} is {have}, but it should be {want}.",
  ),
  unset: text('{service}에 아직 {path|이/가} 없어요.', '{service} has no {path} yet.'),
  stillSet: text('{service}의 {path|이/가} 아직 {have|이에요/예요}.', "{service}'s {path} is still {have}."),
  lacks: text('{service}에 아직 {want} {what|이/가} 없어요.', "{service} doesn't have the {what} {want} yet."),
};

function asDuration(nanoseconds: number): string {
  const units = Object.entries({ h: 3600e9, m: 60e9, s: 1e9, ms: 1e6 });
  const [unit, size] = units.find(([, each]) => nanoseconds >= each && nanoseconds % each === 0) ?? ['s', 1e9];
  return `${nanoseconds / size}${unit}`;
}

const asSize = (bytes: number): string => (bytes > 0 && bytes % 2 ** 20 === 0 ? `${bytes / 2 ** 20}M` : String(bytes));

function mismatch(
  service: string,
  path: Text,
  have: string | undefined,
  [operator, want]: Compared<string | undefined>,
) {
  if (have === undefined) return unmet(settingMessages.unset, { service, path });
  if (want === undefined || operator === '!=') return unmet(settingMessages.stillSet, { service, path, have });
  return unmet(settingMessages.spec, { service, path, have, want: wantedValue([operator, want]) });
}

function settingGoal(service: string, field: Text, [operator, value]: Compared<string | undefined>): Text {
  const { fieldSet, fieldUnset, fieldIs, fieldAtLeast, fieldAtMost, fieldCompared } = settingGoals;
  if (value === undefined || (operator === '>' && value === '0'))
    return sentence(operator === '=' ? fieldUnset : fieldSet, { service, field });
  const wordings: Partial<Record<Comparison, Text>> = { '=': fieldIs, '>=': fieldAtLeast, '<=': fieldAtMost };
  return sentence(wordings[operator] ?? fieldCompared, { service, field, value, bound: boundOf([operator, value]) });
}

interface Setting {
  readonly description: string;
  readonly value: (is: ValueTypes) => ValueType<string | Compared<SettingValue>>;
  /** What learners call it. */
  readonly name: Text;
  readonly read: (spec: ServiceView['spec']) => SettingValue;
  /** Writes a number as the flag takes it. */
  readonly format?: (value: number) => string;
}

function defineSetting(flag: string, { name, read, format = String, ...rest }: Setting) {
  const shown = (value: SettingValue): string | undefined => (typeof value === 'number' ? format(value) : value);
  return defineCheck(`service.${flag}`, {
    ...rest,
    goals: settingGoals,
    messages: settingMessages,
    terms: { [flag]: name },
    create: (_, service, wanted) => {
      const [operator, want] = typeof wanted === 'string' ? (['=', wanted] as const) : wanted;
      return {
        goal: settingGoal(service, name, [operator, shown(want)]),
        judge: withService(service, ({ spec }) => {
          const have = read(spec);
          const holds =
            typeof have === 'number' && typeof want === 'number'
              ? satisfies(have, [operator, want])
              : operator === (have === want ? '=' : '!=');
          return holds ? met : mismatch(service, name, shown(have), [operator, shown(want)]);
        }),
      };
    },
  });
}

export const replicasSetting = defineSetting('replicas', {
  description:
    "The desired number of tasks, whether or not they are running. For a job, it's how many are to complete.",
  value: (is) => is.count,
  name: text('레플리카 수', 'replica count'),
  read: (spec) => spec.Mode.Replicated?.Replicas ?? spec.Mode.ReplicatedJob?.TotalCompletions,
});

export const imageSetting = defineSetting('spec-image', {
  description: 'The spec names this image and tag, whatever the tasks are running.',
  value: (is) => is.orNot(is.image),
  name: text('이미지', 'image'),
  read: (spec) => spec.TaskTemplate.ContainerSpec?.Image?.split('@')[0],
});

export const restartCondition = defineSetting('restart-condition', {
  description: 'When a task is restarted.',
  value: (is) => is.orNot(is.oneOf('none', 'on-failure', 'any')),
  name: text('재시작 조건', 'restart condition'),
  read: (spec) => spec.TaskTemplate.RestartPolicy?.Condition ?? 'any',
});

export const restartDelay = defineSetting('restart-delay', {
  description: 'The delay before a restart.',
  value: (is) => is.comparedDuration,
  name: text('재시작 간격', 'restart delay'),
  read: (spec) => spec.TaskTemplate.RestartPolicy?.Delay ?? 5e9,
  format: asDuration,
});

export const restartMaxAttempts = defineSetting('restart-max-attempts', {
  description: 'The maximum number of restarts. 0 is no limit.',
  value: (is) => is.count,
  name: text('최대 재시작 횟수', 'restart limit'),
  read: (spec) => spec.TaskTemplate.RestartPolicy?.MaxAttempts ?? 0,
});

export const restartWindow = defineSetting('restart-window', {
  description: 'For how long a restart counts towards that maximum. `0s` is forever.',
  value: (is) => is.comparedDuration,
  name: text('재시작 횟수를 세는 기간', 'restart window'),
  read: (spec) => spec.TaskTemplate.RestartPolicy?.Window ?? 0,
  format: asDuration,
});

export const restartWindowPerAttempt = defineSetting('restart-window-per-attempt', {
  description:
    'The window divided by the maximum, or `0s` if either is unset. A task that keeps failing at shorter intervals uses up its restarts.',
  value: (is) => is.comparedDuration,
  name: text('재시작 한 번당 기간', 'restart window per attempt'),
  read: (spec) => {
    const { Window = 0, MaxAttempts } = spec.TaskTemplate.RestartPolicy ?? {};
    return MaxAttempts ? Window / MaxAttempts : 0;
  },
  format: asDuration,
});

export const updateDelay = defineSetting('update-delay', {
  description: 'The delay between the batches of an update.',
  value: (is) => is.comparedDuration,
  name: text('업데이트 간격', 'update delay'),
  read: (spec) => spec.UpdateConfig?.Delay ?? 0,
  format: asDuration,
});

export const updateParallelism = defineSetting('update-parallelism', {
  description: 'How many tasks are updated at once.',
  value: (is) => is.count,
  name: text('동시 업데이트 수', 'update parallelism'),
  read: (spec) => spec.UpdateConfig?.Parallelism ?? 1,
});

export const updateOrder = defineSetting('update-order', {
  description: 'The order of an update.',
  value: (is) => is.orNot(is.oneOf('start-first', 'stop-first')),
  name: text('업데이트 순서', 'update order'),
  read: (spec) => spec.UpdateConfig?.Order ?? 'stop-first',
});

export const updateFailureAction = defineSetting('update-failure-action', {
  description: 'What happens when an update fails.',
  value: (is) => is.orNot(is.oneOf('pause', 'continue', 'rollback')),
  name: text('업데이트 실패 시 동작', 'update failure action'),
  read: (spec) => spec.UpdateConfig?.FailureAction ?? 'pause',
});

export const memoryLimit = defineSetting('limit-memory', {
  description: "The memory limit. `'> 0'` accepts any limit.",
  value: (is) => is.comparedSize,
  name: text('메모리 제한', 'memory limit'),
  read: (spec) => spec.TaskTemplate.Resources?.Limits?.MemoryBytes,
  format: asSize,
});

export const memoryReservation = defineSetting('reserve-memory', {
  description: 'The memory reservation.',
  value: (is) => is.comparedSize,
  name: text('메모리 예약', 'memory reservation'),
  read: (spec) => spec.TaskTemplate.Resources?.Reservations?.MemoryBytes,
  format: asSize,
});

export const replicasMaxPerNode = defineSetting('replicas-max-per-node', {
  description: 'The maximum number of tasks per node.',
  value: (is) => is.count,
  name: text('노드당 최대 태스크 수', 'per-node task limit'),
  read: (spec) => spec.TaskTemplate.Placement?.MaxReplicas,
});

export const placementPreference = defineSetting('placement-pref', {
  description: 'The label of the first `spread` preference, such as `node.labels.rack`.',
  value: (is) => is.orNot(is.nodeLabel),
  name: text('배치 선호', 'placement preference'),
  read: (spec) => spec.TaskTemplate.Placement?.Preferences?.[0]?.Spread.SpreadDescriptor,
});

export const endpointMode = defineSetting('endpoint-mode', {
  description: 'How other services find its tasks.',
  value: (is) => is.orNot(is.oneOf('vip', 'dnsrr')),
  name: text('엔드포인트 모드', 'endpoint mode'),
  read: (spec) => spec.EndpointSpec?.Mode ?? 'vip',
});

export const healthCommand = defineSetting('health-cmd', {
  description: 'The exact command of the health check.',
  value: (is) => is.orNot(is.text),
  name: text('헬스 체크', 'health check'),
  read: (spec) => spec.TaskTemplate.ContainerSpec?.Healthcheck?.Test?.slice(1).join(' '),
});

/** Judges a label or variable. `what` is its kind in words, and `named` the same with its `{key}`. */
function judgePair(
  service: string,
  [key, want]: readonly [string, string],
  have: string | undefined,
  what: Text,
  named: Text,
) {
  if (have === undefined) return unmet(settingMessages.lacks, { service, what, want: `${key}=${want}` });
  return have === want ? met : mismatch(service, say(named, { key }), have, ['=', want]);
}

export const serviceLabel = defineCheck('service.label', {
  description: 'The service has this label.',
  value: (is) => is.keyValue,
  goals: { serviceLabel: text('{service}에 {label} 라벨이 있음', '{service} has the label {label}') },
  terms: { label: text('라벨', 'label') },
  create: ({ goals, terms }, service, pair) => ({
    goal: sentence(goals.serviceLabel, { service, label: pair.join('=') }),
    judge: withService(service, ({ spec }) =>
      judgePair(service, pair, spec.Labels[pair[0]], terms.label, sharedTerms.labelNamed),
    ),
  }),
});

const variablesOf = ({ spec }: ServiceView): readonly string[] => spec.TaskTemplate.ContainerSpec?.Env ?? [];

export const serviceEnv = defineCheck('service.env', {
  description: 'The service sets this environment variable.',
  value: (is) => is.keyValue,
  goals: {
    environment: text(
      '{service}에 환경 변수 {variable|이/가} 있음',
      '{service} has the environment variable {variable}',
    ),
  },
  terms: {
    env: text('환경 변수', 'environment variable'),
    envNamed: text('`{key}` 환경 변수', 'environment variable `{key}`'),
  },
  create: ({ goals, terms }, service, pair) => ({
    goal: sentence(goals.environment, { service, variable: pair.join('=') }),
    judge: withService(service, (found) => {
      const line = variablesOf(found).find((each) => each.startsWith(`${pair[0]}=`));
      return judgePair(service, pair, line?.slice(pair[0].length + 1), terms.env, terms.envNamed);
    }),
  }),
});

/** Variables that hold a password itself, and not the path of a file with it (`…_FILE`). */
const carriesPassword = /^\w*(PASSWORD|PASSWD|PASS|_PWD?)=/i;
/** Variables that make a database do without the password that it was given, such as `MYSQL_ALLOW_EMPTY_PASSWORD`. */
const ignoresPassword = /^\w*(ALLOW_EMPTY|RANDOM)_\w*PASSWORD=/i;

export const passwordInEnv = defineCheck('service.password-in-env', {
  description: 'No environment variable holds a password.',
  value: (is) => is.no,
  goals: {
    noPasswordInEnvironment: text(
      '{service}의 환경 변수에 비밀번호가 없음',
      '{service} has no password in its environment',
    ),
  },
  messages: {
    inEnv: text(
      '{service}의 환경 변수 {what}에 비밀번호가 그대로 보여요.',
      '{service} exposes a password in the environment variable {what}.',
    ),
    otherPassword: text(
      '{what} 때문에 {service|이/가} 정해 둔 비밀번호를 쓰지 않아요.',
      '{what} makes {service} ignore the password you gave it.',
    ),
  },
  create: ({ goals, messages }, service) => ({
    goal: sentence(goals.noPasswordInEnvironment, { service }),
    judge: withService(service, (found) => {
      const line = variablesOf(found).find((each) => carriesPassword.test(each));
      if (line === undefined) return met;
      return unmet(ignoresPassword.test(line) ? messages.otherPassword : messages.inEnv, {
        service,
        what: line.split('=')[0]!,
      });
    }),
  }),
});

export const logRotation = defineCheck('service.log-rotation', {
  description:
    "The service's log files can't grow without limit, or beyond this size in all: its driver rotates them, or writes none.",
  value: (is) => is.either(is.yes, is.bytes),
  goals: {
    logsLimited: text('{service}의 로그 크기에 제한이 있음', '{service} has a log size limit'),
    logsSmall: text(
      '{service}의 로그가 디스크를 채울 만큼 커지지 않음',
      "{service}'s logs can't grow large enough to fill the disk",
    ),
  },
  messages: {
    unlimited: text('{service}의 로그 크기에 아직 제한이 없어요.', '{service} has no limit on its log size yet.'),
    tooLarge: text(
      '{service}의 로그 크기 제한이 너무 커서 디스크가 또 찰 수 있어요.',
      "{service}'s log size limit is so high that its logs could still fill the disk.",
    ),
  },
  create: ({ goals, messages }, service, most) => ({
    goal: sentence(most === true ? goals.logsLimited : goals.logsSmall, { service }),
    judge: (now) => {
      const { Name = 'json-file', Options = {} } = serviceNamed(now, service)?.spec.TaskTemplate.LogDriver ?? {};
      const bytes = mostLogBytes(Name, Options);
      if (bytes === Infinity) return unmet(messages.unlimited, { service });
      return most === true || bytes <= most ? met : unmet(messages.tooLarge, { service });
    },
  }),
});

export const registryAuth = defineCheck('service.registry-auth', {
  description: 'The service was given credentials for its registry, with `--with-registry-auth`.',
  value: (is) => is.yes,
  goals: {
    hasCredentials: text('어느 노드든 {service}의 이미지를 받을 수 있음', "Any node could pull {service}'s image"),
  },
  messages: {
    noCredentials: text(
      '{service}에 레지스트리 인증 정보가 없어서, 이미지를 이미 가진 노드에서만 실행돼요.',
      '{service} has no registry credentials, so it can only run on nodes that already have its image.',
    ),
  },
  create: ({ goals, messages }, service) => ({
    goal: sentence(goals.hasCredentials, { service }),
    judge: withService(service, ({ spec }) =>
      spec.TaskTemplate.ContainerSpec?.PullOptions?.RegistryAuth ? met : unmet(messages.noCredentials, { service }),
    ),
  }),
});
