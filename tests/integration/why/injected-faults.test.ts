import { describe, expect, it } from 'vitest';
import { incidentFrom } from '../../../src/features/on-call/model/generate.ts';
import { runCommand, type ScriptLine } from '../../../src/lab/index.ts';
import { asLesson } from '../../../src/lessons/model/challenge.ts';
import { challenges } from '../course/challenges.ts';
import { labAt } from '../course/lesson-lab.ts';
import { allCauses, appsFor, chosenCase } from '../on-call/cases.ts';
import { IncidentLab } from '../on-call/incident-lab.ts';
import { checked, textOf } from './checks.ts';

/* Asking about the symptom of an incident or a challenge leads to the input that injected its fault. */

const sample = ['wrong-health-check', 'last-manager', 'amnesia', 'no-way-back'];
const tierOf = (id: string) => ({ tags: sample.includes(id) ? 'slow' : 'full' });

/** The input that does the damage, unless it's the deployment of a stack or else the first one. */
const injections: Readonly<Record<string, RegExp>> = {
  'damaged-raft-log': /truncate/,
  'deleted-records': /^ssh .*purge/,
  'exhausted-subnet': /--name mailer/,
  'expired-node-certificate': /systemctl stop/,
  'lost-quorum': /swarm leave/,
  'missing-bind-source': /^rm -r/,
  'overlay-mtu': /^link.quality/,
  'paused-update': /update -d --image/,
  'stale-password-file': /ALTER USER/,
  'undeployed-password': /ALTER USER/,
};
const decoys = /^at=|git commit|service update -d --(label-add|env-add LOG_LEVEL)|^sleep \d+$|^mark/;

/** These work inside a program, where nothing is recorded, so they can only be suspected. */
const suspected = [
  'cache-password',
  'container-holds-host-port',
  'deleted-records',
  'disk-full-of-logs',
  'drifted-proxy-config',
  'duplicate-service-alias',
  'empty-database',
  'expired-certificate',
  'forgotten-canary',
  'idle-connections',
  'overwritten-rollback',
  'paused-update',
  'port-taken-by-another-stack',
  'rotated-password',
  'second-database',
  'session-folder-owner',
  'stale-password-file',
  'undeployed-password',
  'wrong-database-host',
  'wrong-proxy-upstream',
];

describe('an incident', () => {
  for (const cause of allCauses)
    it(cause.id, tierOf(cause.id), async () => {
      const { id, plan } = chosenCase([cause], appsFor([cause])[0] ?? appsFor([cause], 1)[0]!);
      const { lab } = await IncidentLab.open(incidentFrom(id, plan));
      const { events, blamed } = await checked(lab, { about: 'traffic' });
      const { lines } = lab.script();
      const later = lines.slice(lines.findIndex(({ input }) => input.type === 'traffic') + 1);
      const candidates = later.filter((line) => !decoys.test(textOf(line)));
      const matching = candidates.filter((line) => (injections[cause.id] ?? /stack deploy/).test(textOf(line)));
      const faults = matching.length > 0 || injections[cause.id] ? matching : candidates.slice(0, 1);
      const roleOf = ({ seq }: ScriptLine): string[] =>
        blamed.flat().includes(seq) ? ['blamed'] : events.flatMap(({ input, role }) => (input === seq ? role : []));
      expect(faults.flatMap(roleOf)).toContain(suspected.includes(cause.id) ? 'suspect' : 'blamed');
      expect(later.filter((line) => !candidates.includes(line) && roleOf(line).length > 0).map(textOf)).toEqual([]);
    });
});

/** What to ask about: a name, a node that's Down, or a command that fails. Then the fault, and what the answer says. */
const symptoms: Readonly<Record<string, readonly [subject: string, fault: RegExp, answer: RegExp]>> = {
  amnesia: ['guestbook', /^power swarm-worker2 false/, /volume `entries`/],
  'bad-address': ['$ curl -f 127.0.0.1:8080', /stack deploy/, /network/],
  ghosts: ['Down', /swarm leave/, /left the swarm/],
  'half-and-half': ['web', /nginx:1.52/, /nginx:1.52/],
  'impatient-check': ['slow', /--health-cmd/, /health check/],
  'last-manager': ['$ docker node ls', /swarm leave/, /left the swarm.*majority/],
  'lazy-node': ['swarm-worker1', /drain/, /drain/],
  'no-way-back': ['web', /2.0-crash/, /exited/],
  'one-port-three-hosts': ['edge', /mode=host/, /host-mode port/],
  sometimes: ['web', /^link/, /was cut/],
  'stuck-at-zero': ['api', /node.rule/, /node.rule/],
  'wrong-drawer': ['mysql', /PASSWORD_FILE/, /mysql_root_password/],
};

describe('a challenge', () => {
  for (const challenge of challenges)
    it(challenge.id, tierOf(challenge.id), async () => {
      const lesson = asLesson(challenge);
      const { lab } = await labAt(lesson, lesson.steps[0]!);
      const [subject, fault, answer] = symptoms[challenge.id]!;
      const down = Object.values(lab.view().swarm!.nodes).find(({ state }) => state === 'down');
      const isCommand = subject.startsWith('$ ');
      if (isCommand) expect((await runCommand(lab, 'swarm-manager', subject.slice(2))).exit).not.toBe(0);
      const name = subject === 'Down' ? down!.id : subject;
      const explanation = await checked(
        lab,
        isCommand
          ? {
              about: 'command',
              id: lab
                .script()
                .lines.flatMap(({ input }) => (input.type === 'exec' ? input.id : []))
                .at(-1)!,
            }
          : { about: 'name', name },
      );
      const { lines } = lab.script();
      expect(explanation.answer).toMatch(answer);
      expect(explanation.blamed.flat().map((seq) => textOf(lines[seq]!))).toContainEqual(expect.stringMatching(fault));
    });
});
