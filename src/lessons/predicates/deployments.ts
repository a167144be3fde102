import { stored } from './files.ts';
import { node } from './nodes.ts';
import type { Predicate } from './predicate.ts';
import { both } from './slots.ts';
import { has } from './spec.ts';
import { redeployed } from './stacks.ts';
import { worded } from './worded.ts';

/* Checks on deployments that are made of other checks, with words of their own. */

/** A stack file created the service, not a command that gave it a name like a stack's. */
export const inStack = (S: string, stack: string): Predicate =>
  worded(
    has(S, 'label', 'com.docker.stack.namespace', stack),
    { ko: `\`${S}\` 서비스가 \`${stack}\` 스택에 속함`, en: `\`${S}\` belongs to the \`${stack}\` stack` },
    {
      ko: `\`${stack}\` 스택으로 배포한 \`${S}\` 서비스가 없어요.`,
      en: `There's no service named \`${S}\` in the \`${stack}\` stack.`,
    },
  );

/**
 * The stack was deployed again since the step began.
 * @param S a service of the stack that nothing else in the step updates: `docker stack deploy` updates even unchanged ones
 */
export const stackDeployed = (S: string): Predicate =>
  worded(
    redeployed(S),
    { ko: '스택을 다시 배포함', en: 'The stack has been deployed again' },
    { ko: '스택을 아직 다시 배포하지 않았어요.', en: "You haven't deployed the stack again yet." },
  );

/**
 * A registry has an image with this tag.
 * @param V a volume mounted at the `_manifests/tags` directory of the image's repository
 */
export function pushed(V: string, image: string): Predicate {
  const tag = /:([^/:]+)$/.exec(image)?.[1] ?? 'latest';
  return worded(
    stored(V, `/${tag}/current/link`, 'sha256'),
    { ko: `레지스트리에 \`${image}\` 이미지가 있음`, en: `The registry has \`${image}\`` },
    { ko: `레지스트리에 아직 \`${image}\` 이미지가 없어요.`, en: `The registry doesn't have \`${image}\` yet.` },
  );
}

/** The availability of all these workers is `active`. */
export function workersTakeTasks(...hosts: readonly [string, ...string[]]): Predicate {
  const active = hosts.map((H) => node(H, 'AVAILABILITY', 'active'));
  return worded(
    active.reduce((first, second) => both(first, second)),
    { ko: '워커도 계속 태스크를 받음', en: 'The workers still take tasks' },
  );
}
