import { quoted } from '../../../../../shell/shell-word.ts';
import type { Plan } from '../plan.ts';

const firstRelease = '1';

/** Remembers what it has exported, so that the next variables.sh and the next conversion can tell that from the owner's. */
const stackDefault = [
  'stack_default() {',
  '  if eval "[ -n \\"\\${$1-}\\" ] && [ \\"\\${$1-}\\" != \\"\\${STACK_LOADED_$1-}\\" ]"; then',
  '    # Unsetting it first keeps a value that was only given for this command, as in TAG=2 . ./variables.sh.',
  '    eval "set -- $1 \\"\\$$1\\""; unset "$1"; export "$1=$2"',
  '  elif [ $# = 2 ]; then export "$1=$2" "STACK_LOADED_$1=$2"',
  '  else unset "$1"; fi',
  '}',
].join('\n');

/** A shell's variables without those that a variables.sh has left there, which belong to another conversion. */
export const withoutLoaded = (shell: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(shell).filter(([name, value]) => shell[`STACK_LOADED_${name}`] !== value));

type Variable = readonly [name: string, value: string, word?: string | undefined];

const exports = (list: readonly Variable[]): string[] =>
  list.map(([name, value, word]) => `export ${name}=${word ?? quoted(value)}`);

/** variables.sh, and the values that it gives. What DEPLOY.md records is in other files, which no new result replaces. */
export function variablesFile(plan: Plan, registry: string): { text: string; values: Record<string, string> } {
  const { folder, work, variables } = plan;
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
  const kept = [...variables.kept];
  const moved = [...variables.moved].map(([name, { value, word }]): Variable => [name, value, word]);
  const recorded = [...work.versions].map(([name, { fallback }]): Variable => [name, fallback]);
  const guards = [...work.versions].flatMap(([name, { holdsIf }]) => (holdsIf ? `${holdsIf} || ${name}=` : []));
  const paragraph = (comment: string, lines: readonly string[], ...before: string[]): string[] =>
    lines.length > 0 ? [[`# ${comment}`, ...before, ...lines].join('\n')] : [];
  const paragraphs = [
    ...paragraph('Load this in its own folder before each deployment: . ./variables.sh', exports(own)),
    ...paragraph(
      "The project's variables. As under Compose, a value that you set in your shell wins.",
      kept.map(([name, value]) => `stack_default ${name}${value === undefined ? '' : ` ${quoted(value)}`}`),
      stackDefault,
    ),
    ...paragraph("The values that stack.yml doesn't show.", exports(moved)),
    ...paragraph('What runs today, once DEPLOY.md has recorded it. Another tag ends the hold on an image.', [
      ...exports(recorded),
      ...(recorded.length > 0 ? ['[ ! -e versions.sh ] || . ./versions.sh', ...guards] : []),
    ]),
    // Elsewhere, it can't find the hashes, the release and the versions. This gives it the status 1.
    "[ -e variables.sh ] || { echo 'Load variables.sh in its own folder.' >&2; false; }",
  ];
  const all = [...own, ...kept, ...moved, ...recorded];
  return {
    text: `${paragraphs.join('\n\n')}\n`,
    values: Object.fromEntries(all.flatMap(([name, value]) => (value === undefined ? [] : [[name, value]]))),
  };
}
