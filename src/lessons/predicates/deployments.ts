import { say } from '../../i18n/text.ts';
import { stored } from './files.ts';
import { deploymentMessages as texts } from './messages/deployments.ts';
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
    say(texts.inStack, { S, stack }),
    say(texts.notInStack, { S, stack }),
  );

/**
 * The stack was deployed again since the step began.
 * @param S a service of the stack that nothing else in the step updates: `docker stack deploy` updates even unchanged ones
 */
export const stackDeployed = (S: string): Predicate => worded(redeployed(S), texts.redeployed, texts.notRedeployed);

/**
 * A registry has an image with this tag.
 * @param V a volume mounted at the `_manifests/tags` directory of the image's repository
 */
export function pushed(V: string, image: string): Predicate {
  const tag = /:([^/:]+)$/.exec(image)?.[1] ?? 'latest';
  return worded(
    stored(V, `/${tag}/current/link`, 'sha256'),
    say(texts.pushed, { image }),
    say(texts.notPushed, { image }),
  );
}

/** The availability of all these workers is `active`. */
export function workersTakeTasks(...hosts: readonly [string, ...string[]]): Predicate {
  const active = hosts.map((H) => node(H, 'AVAILABILITY', 'active'));
  return worded(
    active.reduce((first, second) => both(first, second)),
    texts.workersActive,
  );
}
