import type { Cause } from '../cause.ts';
import { originOf, type Entry } from '../entries.ts';
import { byInput } from './inputs.ts';
import type { Past } from '../past.ts';

type PathTest = (path: string) => boolean;

/** Whether Docker itself reads the value at a path, rather than just passing it to the program. */
export const isForDocker: PathTest = (path) =>
  !/^services\.[^.]+\.(environment|labels|deploy\.labels|command|entrypoint|healthcheck\.test)/.test(path);

/** The variables at some paths of a stack file that a command replaced with nothing. */
export function unsetVariablesOf(past: Past, command: Entry | undefined, matters: PathTest): Cause[] {
  const uses = past.all('unset-variable', 'stacks').filter((use) => originOf(use) === command && matters(use.path));
  const names = [...new Set(uses.map(({ name }) => name))];
  const quote = uses.map(({ name, path }) => `${path.replaceAll('.[]', '')}: \${${name}}`).join('\n');
  return uses[0] ? [byInput(past, uses[0], 'stack.unset', { names, n: names.length }, { quote })] : [];
}

/** Those in a service's section, if the last change to its tasks was the deployment of a stack. */
export function unsetVariablesIn(past: Past, serviceId: string, matters: PathTest = () => true): Cause[] {
  const version = past.lastChange('service', serviceId, ({ spec }) => JSON.stringify(spec.TaskTemplate.ContainerSpec));
  const { Name = '', Labels } = version?.change.after?.spec ?? {};
  const stack = Labels?.['com.docker.stack.namespace'];
  return stack
    ? unsetVariablesOf(
        past,
        originOf(version),
        (path) => path.startsWith(`services.${Name.slice(stack.length + 1)}.`) && matters(path),
      )
    : [];
}
