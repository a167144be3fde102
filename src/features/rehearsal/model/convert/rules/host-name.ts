import { namesOf } from '../declared.ts';
import { append, isSingle, versionVariable, type Draft, type Plan } from '../plan.ts';
import { escaped } from '../templates.ts';

/*
 * Under Compose, a container's names lead to itself from the start, and its host name outlives a restart. A task's names
 * lead to a virtual IP, and only once it's healthy, and each task has a new host name.
 */

const wordsIn = (texts: readonly string[] = []): Set<string> => new Set(texts.join(' ').split(/[^\w.-]+/));

/** Runs after the networks, which write the project's own `extra_hosts`. */
export function convertHostName(plan: Plan, { name, spec, path, out, hasData }: Draft): void {
  if (spec.network_mode === 'host') return;
  const names = namesOf(plan.read.project, name);
  const checked = wordsIn(spec.healthcheck?.disable ? [] : spec.healthcheck?.test);
  const settings = [...Object.values(spec.environment ?? {}), ...(spec.command ?? [])].join(' ');
  // A server may listen on such an address.
  const addresses = new Set(settings.match(/[\w.-]+(?=:\d)/g));
  const used = [checked, addresses].flatMap((words) => names.filter((each) => words.has(each)));
  let { hostname } = spec;
  if (hostname === undefined && isSingle(spec)) {
    // RabbitMQ names its data's folder after the host, which matters more than its own name.
    if (hasData && (used.length === 0 || /rabbitmq/.test(spec.image ?? name))) {
      const variable = versionVariable(plan, 'HOSTNAME', name);
      const text = (out['hostname'] = `\${${variable}}`);
      plan.work.versions.set(variable, {
        service: name,
        key: 'hostname',
        text,
        fallback: `${plan.name}-${plan.serviceName(name)}`,
      });
      plan.gather('same-host-name', [], name);
    } else if (used[0] !== undefined) {
      out['hostname'] = escaped((hostname = used[0]));
      plan.gather('own-name', [...path, 'hostname'], hostname);
    }
  }
  for (const each of names.filter((other) => checked.has(other) && other !== hostname)) {
    append(out, 'extra_hosts', `${escaped(each)}:127.0.0.1`);
    plan.gather('own-name', [...path, 'healthcheck'], each);
  }
}
