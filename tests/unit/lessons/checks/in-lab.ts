import { advanceTo, createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';
import { second } from '../../../../src/lab/time.ts';
import { starts } from '../../../../src/lessons/index.ts';
import { checkOf } from '../../../support/checks.ts';

/**
 * What a check says on a swarm of three hosts, half a minute after each of some commands on the manager: `met`, or its
 * English message.
 */
export async function judgeAfterEach(yaml: string, ...commands: string[]): Promise<(string | undefined)[]> {
  const lab = createLab(headerOf(starts.S3, 'check'));
  const judge = checkOf(yaml).begin(lab.view());
  const judgeNow = () => judge({ now: lab.view(), answers: new Map() });
  // A check that remembers what has happened needs to see every change.
  lab.output.subscribe(({ type }) => void (type === 'patch' && judgeNow()));
  const results = [];
  for (const command of commands) {
    await runCommand(lab, 'swarm-manager', command);
    await advanceTo(lab, lab.now + 30 * second);
    const { met, message } = judgeNow();
    results.push(met ? 'met' : message?.en);
  }
  return results;
}
