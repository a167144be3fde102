import type { Deployment } from '../../host/deployments.ts';
import type { Call } from '../command.ts';

/** Notes how a deployment went, for whoever watches the machine. It has no effect on anything there. */
export function noteDeployment({ self, args, flags }: Call, outcome: Partial<Deployment>): void {
  const { deployments } = self.host;
  const stack = args[0] as string;
  const attempt = { stack, files: flags.all('compose-file'), triedAt: self.clock.now };
  deployments.set(stack, {
    ignored: [],
    refused: [],
    sent: undefined,
    ...deployments.get(stack),
    ...attempt,
    ...outcome,
  });
}
