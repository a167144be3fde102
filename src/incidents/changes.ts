import type { App, Role } from './app.ts';
import { healthCheck } from './apps/parts.ts';
import type { Edit, Line } from './cause.ts';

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

export const releaseNextTag: Edit = { service: 'web', from: '{image}:{tag}', to: '{image}:{nextTag}' };

export const deployLastGoodTag: readonly Line[] = ["sed -i 's|{image}:{nextTag}|{image}:{tag}|' {file}", '{deploy}'];

/** The image of the `payments` service, for an application that has one. */
export function paymentsImage({ name, services, images = {} }: App) {
  const repository = `${name}/${services.payments}`;
  const { tags: [tag] = [], webApp } = images[repository] ?? {};
  if (tag === undefined || webApp === undefined) throw new Error(`${name} has no image ${repository}`);
  return { repository, tag, webApp };
}
