import { text } from '../../../i18n/text.ts';
import type { ServiceView, View } from '../../../lab/index.ts';
import { fingerprintOf } from '../../../lab/view/fingerprint.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet, type Judgement } from '../predicate.ts';
import { servicesOf } from '../shared/lookup.ts';
import { withService } from '../shared/sentences.ts';

/* Checks that the value of a secret isn't in an environment variable as well, whatever that is called. */

const goals = {
  noSecretInEnvironment: text(
    '{name}의 환경 변수에 시크릿의 값이 없음',
    'No environment variable of {name} holds the value of a secret',
  ),
};
const messages = {
  secretInEnv: text(
    '{service}의 환경 변수 {what}에 {secret} 시크릿의 값이 그대로 보여요.',
    '{service} exposes the value of the secret {secret} in the environment variable {what}.',
  ),
};

/** A password such as `postgres` may also be the name of a user, a database or a host. */
const holdsName = /(^|_)(USER|USERNAME|DB|DATABASE|DB_NAME|HOST|HOSTNAME)$/i;

/** The value, and the parts of it that a URL, a connection string or a header has a password in. */
const candidatesIn = (value: string): string[] => [
  value,
  ...[...value.matchAll(/(?<=[:= ])(?=([^@&; ]+))/g)].map((match) => match[1]!),
];

function judgeServices(services: readonly ServiceView[], { swarm }: View): Judgement {
  const secrets = Object.values(swarm?.secrets ?? {});
  for (const { name: service, spec } of services)
    for (const variable of spec.TaskTemplate.ContainerSpec?.Env ?? []) {
      const [, what = '', value = ''] = /^([^=]*)=(.*)$/s.exec(variable) ?? [];
      if (holdsName.test(what)) continue;
      const fingerprints = candidatesIn(value).map(fingerprintOf);
      const secret = secrets.find(({ fingerprint }) => fingerprints.includes(fingerprint));
      if (secret) return unmet(messages.secretInEnv, { service, what, secret: secret.name });
    }
  return met;
}

export const secretInEnv = defineCheck('service.secret-in-env', {
  description: "No environment variable holds the value of one of the swarm's secrets, alone or in a URL.",
  value: (is) => is.no,
  goals,
  messages,
  create: (_, name) => ({
    goal: sentence(goals.noSecretInEnvironment, { name }),
    judge: withService(name, (found, now) => judgeServices([found], now)),
  }),
});

export const secretInStackEnv = defineCheck('stack.secret-in-env', {
  description: "No environment variable of the stack's services holds the value of a secret.",
  value: (is) => is.no,
  goals,
  messages,
  create: (_, name) => ({
    goal: sentence(goals.noSecretInEnvironment, { name }),
    judge: (now) =>
      judgeServices(
        servicesOf(now).filter(({ spec }) => spec.Labels?.['com.docker.stack.namespace'] === name),
        now,
      ),
  }),
});
