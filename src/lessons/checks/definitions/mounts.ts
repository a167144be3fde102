import { text } from '../../../i18n/text.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet } from '../predicate.ts';
import { configText, mountsOf, type MountKind } from '../shared/lookup.ts';
import { withService } from '../shared/sentences.ts';

/* Checks on secrets and configs, and on what a service mounts. The view never holds the content of a secret. */

export const secretExists = defineCheck('secret.exists', {
  description: 'The secret exists, or does not.',
  value: (is) => is.flag,
  goals: {
    secretExists: text('{secret} 시크릿이 있음', 'The secret {secret} exists'),
    secretGone: text('{secret} 시크릿을 지움', 'The secret {secret} has been removed'),
  },
  messages: {
    noSecret: text('{secret} 시크릿이 없어요.', "There's no secret named {secret}."),
    secretLeft: text('{secret} 시크릿이 아직 있어요.', 'The secret {secret} still exists.'),
  },
  create: ({ goals, messages }, secret, exists) => ({
    goal: sentence(exists ? goals.secretExists : goals.secretGone, { secret }),
    judge: (now) =>
      Object.values(now.swarm?.secrets ?? {}).some(({ name }) => name === secret) === exists
        ? met
        : unmet(exists ? messages.noSecret : messages.secretLeft, { secret }),
  }),
});

export const secretAlone = defineCheck('secret', {
  description: 'It exists.',
  create: (_, secret) => secretExists(secret, true),
});

export const configContains = defineCheck('config.contains', {
  description: 'The config contains this text.',
  value: (is) => is.text,
  goals: {
    configExists: text('{config} 컨피그가 있음', 'The config {config} exists'),
    configContains: text('{config} 컨피그의 내용에 {text|이/가} 있음', 'The config {config} contains {text}'),
  },
  messages: {
    noConfig: text('{config} 컨피그가 없어요.', "There's no config named {config}."),
    configText: text('{config} 컨피그의 내용에 {have|이/가} 없어요.', "The config {config} doesn't contain {have}."),
  },
  create: ({ goals, messages }, config, part) => ({
    goal: sentence(part === '' ? goals.configExists : goals.configContains, { config, text: part }),
    judge: (now) => {
      const content = configText(now, config);
      if (content === undefined) return unmet(messages.noConfig, { config });
      return content.includes(part) ? met : unmet(messages.configText, { config, have: part });
    },
  }),
});

export const configAlone = defineCheck('config', {
  description: 'It exists.',
  create: (_, config) => configContains(config, ''),
});

const mountTerms = {
  secret: text('시크릿', 'the secret'),
  config: text('컨피그', 'the config'),
  volume: text('볼륨', 'the volume'),
  bind: text('바인드 마운트', 'the bind mount'),
};

/** @param folder where the mount appears if the author gives no target. Without it, they have to. */
function defineMount(kind: MountKind, description: string, folder = '') {
  return defineCheck(`service.${kind}`, {
    description,
    value: (is) => (kind === 'bind' ? is.path : is.name),
    options: (is) => ({
      target: (folder ? is.optional : is.required)(is.path, 'Where the mount appears in the container.'),
    }),
    defaults: (_, source) => ({ target: `${folder}${source}` }),
    goals: {
      mount: text(
        '{service}의 {target}에 {source} {kind|을/를} 마운트함',
        '{service} mounts {kind} {source} at {target}',
      ),
      bindMount: text(
        '{service}의 {target}에 {source|을/를} 바인드 마운트함',
        '{service} bind-mounts {source} at {target}',
      ),
      unnamedMount: text('{service}의 {target}에 {kind|을/를} 마운트함', '{service} mounts {kind} at {target}'),
    },
    messages: {
      mounted: text(
        '{service}의 {target}에 아직 {want|이/가} 마운트되지 않았어요.',
        "{service} doesn't mount {want} at {target} yet.",
      ),
      otherSource: text(
        '{service}의 {target}에 {want} 대신 {have|이/가} 마운트돼 있어요.',
        '{service} mounts {have} at {target}, not {want}.',
      ),
    },
    terms: mountTerms,
    create: ({ goals, messages, terms }, service, source, { target }) => ({
      goal: sentence(source === '' ? goals.unnamedMount : kind === 'bind' ? goals.bindMount : goals.mount, {
        service,
        kind: terms[kind],
        source,
        target,
      }),
      judge: withService(service, (found) => {
        const sources = mountsOf(found, kind).flatMap((each) => (each.target === target ? [each.source] : []));
        if (sources.includes(source)) return met;
        if (sources[0] === undefined) return unmet(messages.mounted, { service, target, want: source });
        return unmet(messages.otherSource, { service, target, have: sources[0], want: source });
      }),
    }),
  });
}

export const mountsSecret = defineMount(
  'secret',
  'The service mounts this secret, by default at `/run/secrets/NAME`.',
  '/run/secrets/',
);
export const mountsConfig = defineMount('config', 'The service mounts this config, by default at `/NAME`.', '/');
export const mountsVolume = defineMount('volume', 'The service mounts this volume.');
export const mountsHostPath = defineMount('bind', 'The service mounts this path of the host.');

export const serviceWritable = defineCheck('service.writable', {
  description: "The service has a volume or a bind mount at this path, and it isn't read-only.",
  value: (is) => is.path,
  goals: { writable: text('{service|이/가} {target}에 쓸 수 있음', '{service} can write to {target}') },
  messages: {
    nothingMounted: text('{service}의 {target}에 마운트된 것이 없어요.', '{service} mounts nothing at {target}.'),
    readOnly: text(
      '{service}의 {target|이/가} 읽기 전용으로 마운트돼 있어서 데이터를 저장할 수 없어요.',
      "{service} mounts {target} read-only, so it can't save anything there.",
    ),
  },
  create: ({ goals, messages }, service, target) => ({
    goal: sentence(goals.writable, { service, target }),
    judge: withService(service, ({ spec }) => {
      const mount = spec.TaskTemplate.ContainerSpec?.Mounts?.find(({ Target }) => Target === target);
      return mount && !mount.ReadOnly
        ? met
        : unmet(mount ? messages.readOnly : messages.nothingMounted, { service, target });
    }),
  }),
});

function defineWithout(kind: 'secret' | 'config') {
  return defineCheck(`service.without-${kind}`, {
    description: `The service doesn't use this ${kind}.`,
    value: (is) => is.name,
    goals: {
      notMounted: text('{service|이/가} {source} {kind|을/를} 쓰지 않음', "{service} doesn't use {kind} {source}"),
    },
    messages: {
      stillMounted: text('{service|이/가} 아직 {source|을/를} 쓰고 있어요.', '{service} still uses {source}.'),
    },
    create: ({ goals, messages }, service, source) => ({
      goal: sentence(goals.notMounted, { service, kind: mountTerms[kind], source }),
      judge: withService(service, (found) =>
        mountsOf(found, kind).some((each) => each.source === source)
          ? unmet(messages.stillMounted, { service, source })
          : met,
      ),
    }),
  });
}

export const withoutSecret = defineWithout('secret');
export const withoutConfig = defineWithout('config');
