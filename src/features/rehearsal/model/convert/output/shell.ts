import { quoted, shellWord } from '../../../../../shell/shell-word.ts';
import type { Plan } from '../plan.ts';

/** A path on the old server as a word of a command. */
export function shellPath(plan: Plan, path: string): string {
  const [variable, rest] = plan.hostPath(path);
  if (!variable) return shellWord(rest);
  return shellWord(rest) === rest || rest === '' ? `"${variable}${rest}"` : `"${variable}"${quoted(rest)}`;
}

const firstRelease = '1';

/** variables.sh, and the values that it gives. What DEPLOY.md records is in other files, which no new result replaces. */
export function variablesFile(plan: Plan, registry: string): { text: string; values: Record<string, string> } {
  const { folder, work, variables } = plan;
  type Variable = readonly [name: string, value: string, word?: string];
  const own: Variable[] = [
    ['STACK_NAME', plan.name],
    folder.isRealPath ? ['STACK_PROJECT', folder.directory] : ['STACK_PROJECT', '/srv/app', '"$(cd .. && pwd)"'],
    ...(work.builds.size > 0
      ? ([
          ['STACK_REGISTRY', registry],
          ['STACK_RELEASE', firstRelease, `"$(cat release.txt 2>/dev/null || echo ${firstRelease})"`],
        ] as const)
      : []),
    ...[...work.hashes].map(([name, path]): Variable => [name, 'first', `"$(sha256sum ${path} | cut -c1-12)"`]),
  ];
  const lines = (list: readonly Variable[]): string =>
    list.map(([name, value, word]) => `export ${name}=${word ?? quoted(value)}\n`).join('');
  const app = [...variables.values];
  const versions = work.versions.size > 0 ? '[ ! -e versions.sh ] || . ./versions.sh\n' : '';
  return {
    text: `# Load this in its own folder before each deployment: . ./variables.sh\n# It may hold passwords, so don't commit it.\n\n${lines(own)}${versions}${app.length > 0 ? '\n' : ''}${lines(app)}`,
    values: Object.fromEntries([...own, ...app].map(([name, value]) => [name, value])),
  };
}
