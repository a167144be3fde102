import { mix } from '../../../emulator/sim/chance.ts';
import type { CauseDetails, Happening, Line } from './cause.ts';
import { onEveryHost, psql, skipMinutes } from './changes.ts';
import type { IncidentId } from './id.ts';
import { manager, workers } from './names.ts';
import { neighborsOf, startNeighbors, writeOtherStack } from './neighbors.ts';
import { pick } from './plan.ts';

/*
 * The weeks before an incident, and what they leave on the hosts: data, commits, package logs and shell histories. Most
 * of it is routine, so that the traces of a fault don't stand alone.
 */

/** Every host has this rule, which no repair needs to remove. */
export const protectiveRule = 'INPUT -p tcp --dport 9100 -j DROP';

export const noteOnProtectiveRule = {
  en: 'Every host drops TCP port 9100 on purpose, to keep its metrics private.',
  ko: '모든 호스트가 TCP 9100번 포트를 막아 둔 것은 메트릭을 외부에 노출하지 않으려는 설정이에요.',
};

/** Enough for their list to need more than one packet. */
const storedRecords = 150;

const authors = [
  'Dana Demo <dana@example.com>',
  'Morgan Mock <morgan@example.com>',
  'Taylor Test <taylor@example.com>',
];

const routines = {
  manager: [
    ['docker service ls', 'docker service logs --tail 20 {web}'],
    ['docker node ls', 'docker stack ps {stack}'],
    ['cd {folder}', 'git status', 'git log --oneline'],
    ['curl -s {url}', 'docker service ps {db}'],
    ['docker system df', 'docker network ls'],
  ],
  worker: [
    ['df -h', 'docker system df'],
    ['docker ps', 'docker stats --no-stream'],
    ['free -m', 'uptime'],
    ['cat /etc/docker/daemon.json', 'systemctl status docker'],
    ['iptables -L INPUT -n', 'ss -ltnp'],
  ],
};

const notes = [
  ['Say where the data lives', 'The database runs on the node with the label db=true, which has its volume.'],
  ['Add a smoke test to the README', 'After a deployment, check the front page: curl {url}'],
  ['Explain how to change a config', 'Configs and secrets are immutable. To change one, give it a new name.'],
] as const;

const quoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** The `later` lines must all lie in the past by the time the learner is paged. */
const secondsPerLine = 6;

/**
 * Adds lines to a host's shell history.
 *
 * @param clock a command that prints the time at which the last of `lines` was typed
 */
function remember(host: string, lines: readonly string[], later: readonly string[] = [], clock = 'date +%s'): Line {
  const entries = [...lines, ...later].map(
    (line, i) => `$((at + ${secondsPerLine * (i + 1 - lines.length)})) ${quoted(line)}`,
  );
  return { host, line: String.raw`at=$(${clock}); printf '#%s\n%s\n' ${entries.join(' ')} >> ~/.bash_history` };
}

const commit = (id: IncidentId, message: string): string =>
  `cd {folder} && git add -A && git commit -q --author ${quoted(pick(id, message, authors))} -m ${quoted(message)}`;

function fillRecords({ seed }: IncidentId): Line {
  const factor = mix('records', seed)[0] % 1_000_000_007;
  const rows = `$(for i in $(seq ${storedRecords}); do printf "('R-%08X')," $((i * i * ${factor} % 4294967291)); done | sed 's/,$//')`;
  return { host: '{dbHost}', line: `${psql} -c "INSERT INTO {records} (reference) VALUES ${rows}"` };
}

/** From the first deployment until the day of the incident. */
export function pastOf(id: IncidentId, causes: readonly CauseDetails[]): (Line | Happening)[] {
  const install = `apt-get install -y ${pick(id, 'package', ['rsync', 'htop', 'whois'])} socat`;
  const days = (purpose: string): Happening => skipMinutes(pick(id, purpose, [3, 4, 6, 8]) * 1440 + 37);
  const week = ([message, note]: (typeof notes)[number]): (Line | Happening)[] => [
    days(message),
    `echo ${quoted(note)} >> {folder}/README.md && ${commit(id, message)}`,
    remember(manager, [...pick(id, note, routines.manager), 'vi {folder}/README.md', 'git -C {folder} commit -a']),
    ...workers.map((host) => remember(host, pick(id, host + note, routines.worker))),
  ];
  const neighbors = neighborsOf(id, '{worker}');
  const constraints = causes.flatMap(({ neighborNeeds }) => neighborNeeds ?? []);
  return [
    fillRecords(id),
    ...onEveryHost(`echo 'HISTTIMEFORMAT="%F %T "' >> ~/.bashrc`),
    'git config --global user.name "On call" && git config --global user.email on-call@example.com',
    String.raw`cd {folder} && git init -q -b main && printf 'tls/\n*.key\n*.log\n' > .gitignore && printf '# {stack}\n\nTo deploy: {deploy}\n' > README.md`,
    commit(id, 'Move {stack} to the swarm'),
    remember(manager, ['vi {file}', '{deploy}', 'docker stack services {stack}']),
    ...week(notes[0]),
    skipMinutes(1500),
    ...onEveryHost(`apt-get update && ${install} && iptables -A ${protectiveRule}`),
    ...[manager, ...workers].map((host) =>
      remember(host, ['apt-get update', install, `iptables -A ${protectiveRule}`]),
    ),
    ...week(notes[1]),
    ...week(notes[2]),
    skipMinutes(pick(id, 'last night', [95, 260, 1310])),
    writeOtherStack(neighbors, constraints),
    ...startNeighbors(neighbors).flatMap((start) => [start, remember(start.host, [start.line])]),
    // Programs get time to catch up with the date.
    'sleep 10',
  ];
}

/** What a fault's change leaves in the repository and in the shell histories. */
export function tracesOf(id: IncidentId, { inject, commit: message, history = [] }: CauseDetails): Line[] {
  const deployed = inject.edits ? ['vi {file}', '{deploy}'] : [];
  const typed = [...deployed, ...history].map((line) => (typeof line === 'string' ? { host: manager, line } : line));
  const linesOn = (host: string): string[] => typed.filter((each) => each.host === host).map(({ line }) => line);
  return [
    ...(message === undefined ? [] : [commit(id, message)]),
    ...[...new Set(typed.map(({ host }) => host))].map((host) => {
      const routine = pick(id, `later on ${host}`, host === manager ? routines.manager : routines.worker);
      return host === manager && inject.edits
        ? remember(host, linesOn(host), ['git -C {folder} commit -a', ...routine], 'stat -c %Y {file}')
        : remember(host, linesOn(host), routine);
    }),
  ];
}
