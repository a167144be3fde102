import type { Text } from '../../../i18n/text.ts';
import type { App, Role } from './app.ts';
import { healthCheck } from './apps/parts.ts';
import type { Edit, Happening, Line } from './cause.ts';
import { manager, workers } from './names.ts';

/* Changes that several causes make. */

/** Adds settings to a service in the stack file. They're indented to stand under its key. */
export const addToService = (service: Role, settings: string): Edit => ({
  service,
  from: '    networks:\n',
  to: `${settings}    networks:\n`,
});

/** Adds settings to a service's `deploy` section. */
export const addToDeploy = (service: Role, settings: string): Edit => ({
  service,
  from: '    deploy:\n',
  to: `    deploy:\n${settings}`,
});

/** Gives a service the usual health check, unless it has one. */
export function ensureHealthCheck({ files, services }: App, service: Role): Edit[] {
  const section = files['stack.yml']
    ?.split('\n\n')
    .find((text) => text.includes(`  ${services[service]}:\n    image:`));
  return section?.includes(healthCheck) ? [] : [addToService(service, healthCheck)];
}

/** Replaces a stateless service's update settings, so that its tasks are updated one at a time. */
export const updateOneAtATime = (service: Role, settings: string): Edit => ({
  service,
  from: '        parallelism: 0\n',
  to: settings,
});

/** A later, harmless update. It overwrites the previous spec, so a rollback no longer undoes the change before it. */
export const laterUpdate = (service: Role): Line =>
  `sleep 5; docker service update -d --label-add team={stack} {${service}}`;

/** Adds to the explanation of a cause that a later update of a label has taken the rollback away. */
export const withoutRollback = ({ en, ko }: Text): Text => ({
  en: `${en} A rollback couldn't undo this: Swarm keeps only one previous spec, and a later update that added a label had overwritten it.`,
  ko: `${ko} 롤백으로는 되돌릴 수 없었어요. 스웜은 직전 스펙 하나만 보관하는데, 그 뒤에 라벨을 추가한 업데이트가 그 스펙을 덮어썼거든요.`,
});

export const releaseNextTag: Edit = { service: 'web', from: '{image}:{tag}', to: '{image}:{nextTag}' };

export const deployLastGoodTag: readonly Line[] = ["sed -i 's|{image}:{nextTag}|{image}:{tag}|' {file}", '{deploy}'];

/** The image of the `payments` service, for an application that has one. */
export function paymentsImage({ name, services, images = {} }: App) {
  const repository = `${name}/${services.payments}`;
  const { tags: [tag] = [], webApp } = images[repository] ?? {};
  if (tag === undefined || webApp === undefined) throw new Error(`${name} has no image ${repository}`);
  return { repository, tag, webApp };
}

/** Runs `psql` in the database's container. It works on `{dbHost}`. */
export const psql = 'docker exec $(docker ps -qf name={db}) psql -h 127.0.0.1 -U {stack}';

export const onEveryHost = (line: string): Line[] => [manager, ...workers].map((host) => ({ host, line }));

export const skipMinutes = (minutes: number): Happening => ({ type: 'skip', span: minutes * 60_000_000 });
