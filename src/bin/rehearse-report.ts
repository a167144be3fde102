import { cureOf } from '../rehearsal/index.ts';
import type {
  BrokenRelease,
  Course,
  FieldChange,
  Finding,
  Loss,
  Place,
  Rehearsal,
  ServiceChange,
} from '../rehearsal/index.ts';

/* The report of `swarmbox rehearse` for people. */

const shown = (place: Place | undefined): string => (place ? `${place.file}:${place.line}` : '');

const indented = (text: string, by: number): string => text.replace(/^(?=.)/gm, ' '.repeat(by));

/** Rows with their columns below each other. */
function table(rows: readonly (readonly string[])[]): string[] {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)));
  return rows.map((row) =>
    row
      .map((cell, i) => cell.padEnd(widths[i] ?? 0))
      .join('   ')
      .trimEnd(),
  );
}

const changes: Readonly<Record<ServiceChange['change'], string>> = {
  made: 'is made',
  updated: 'is updated',
  same: 'stays as it is',
  refused: 'is refused',
  unreached: 'is not reached, because Docker stops before',
  left: 'runs on, although the file does not have it (--prune would remove it)',
};

function differenceCell({ from, to, hidden }: FieldChange): string {
  if (hidden) return hidden.map(({ key, change }) => (key === undefined ? change : `${key} ${change}`)).join(', ');
  return from === undefined ? `${to ?? ''} added` : to === undefined ? `${from} removed` : `${from} → ${to}`;
}

function fieldLine(change: FieldChange): string[] {
  const { field, restarts, place } = change;
  return [`    ${field}`, differenceCell(change), restarts ? 'restarts tasks' : '', shown(place)];
}

function changeLines(all: readonly ServiceChange[]): string[] {
  const width = Math.max(0, ...all.map(({ service }) => service.length));
  return all.flatMap(({ service, change, fields, replaced, ran }) => {
    const tasks =
      change !== 'updated' ? '' : replaced > 0 ? `: ${replaced} of ${ran} tasks restart` : ': no task restarts';
    return [`  ${service.padEnd(width)}  ${changes[change]}${tasks}`, ...table(fields.map(fieldLine))];
  });
}

const outcomes: Readonly<Record<BrokenRelease['outcome'], string>> = {
  stopped: 'stops',
  'rolled back': 'rolls back',
  unnoticed: 'goes through',
  endless: 'does not end',
};

const brokenCell = (release: BrokenRelease | undefined): string =>
  release ? `${outcomes[release.outcome]}, ${release.left} of ${release.before} tasks left` : '';

const portsCell = ({ ports }: Course): string =>
  ports.map(({ port, asked, lost }) => `${port}: ${lost} of ${asked}`).join(', ') || '-';

function releaseLines({ release, broken }: Rehearsal): string[] {
  if (!release) return [];
  const what = release.isNext ? 'The next release, with a new image for each service' : 'This release';
  const cell = (service: string, kind: BrokenRelease['kind']): string =>
    brokenCell(broken.find((each) => each.service === service && each.kind === kind));
  const up = release.services.filter(({ before }) => before > 0);
  if (up.length === 0) return [];
  const rows = up.map((course) => [
    `  ${course.service}`,
    `${course.fewest} of ${course.before}`,
    portsCell(course),
    ...(broken.length > 0 ? [cell(course.service, 'exits'), cell(course.service, 'silent')] : []),
  ]);
  const titles = ['  SERVICE', 'FEWEST TASKS', 'LOST REQUESTS'];
  const more = broken.length > 0 ? ['NEW IMAGE ENDS AT ONCE', 'NEW IMAGE NEVER ANSWERS'] : [];
  return [
    '',
    `${what}: ${release.took === undefined ? 'not all services are up in the end' : `done after ${release.took} s`}`,
    ...table([[...titles, ...more], ...rows]),
  ];
}

/** Seconds without an answer, or without a running task where nothing is published. */
function lossCell({ waiting }: Loss, course: Course | undefined): string {
  if (!course) return '';
  const away = Math.max(course.without, ...course.ports.map(({ silent }) => silent));
  if (course.isDown) return 'stays down';
  const waits = waiting.some(({ service }) => service === course.service) ? ', tasks wait' : '';
  return `${away === 0 ? '-' : `${Math.round(away)} s`}${waits}`;
}

function lossLines({ losses }: Rehearsal): string[] {
  if (losses.length === 0) return [];
  const title = ({ of, node, leader }: Loss): string =>
    of === 'registry' ? `${node} + registry` : `${node}${leader ? ' (leader)' : ''}`;
  const up = losses.flatMap(({ services }) => services.filter(({ before }) => before > 0));
  const names = [...new Set(up.map(({ service }) => service))];
  if (names.length === 0) return [];
  const rows = names.map((name) => [
    `  ${name}`,
    ...losses.map((loss) =>
      lossCell(
        loss,
        loss.services.find(({ service }) => service === name),
      ),
    ),
  ]);
  return ['', 'Time without an answer if one is lost', ...table([['  SERVICE', ...losses.map(title)], ...rows])];
}

/** A finding without the name of its service. */
const patternOf = ({ kind, service, what }: Finding): string =>
  `${kind} ${service === undefined ? what.en : what.en.replaceAll(service, '…')}`;

/** Findings in one line each. Those that differ only in the service share one. */
function findingLines(findings: readonly Finding[], title: string): string[] {
  if (findings.length === 0) return [];
  const groups = new Map<string, Finding[]>();
  for (const finding of findings) groups.set(patternOf(finding), [...(groups.get(patternOf(finding)) ?? []), finding]);
  const lines = [...groups.values()].flatMap(([first, ...others]) => {
    if (!first) return [];
    const { place, what, lesson } = first;
    const line = `  ${place ? `${shown(place)}  ` : ''}${what.en}${lesson === undefined ? '' : ` [lesson ${lesson}]`}`;
    const same = others.map((each) => `${each.service ?? ''} (${shown(each.place)})`).join(', ');
    return same === '' ? [line] : [line, `    The same holds for ${same}`];
  });
  return ['', title, ...lines];
}

function cureLines(findings: readonly Finding[], title: string): string[] {
  const { lines, commands = [] } = cureOf(findings);
  if (lines === undefined && commands.length === 0) return [];
  const typed = commands.map((command) => `  $ ${command}`);
  const open = lines?.includes('test: COMMAND')
    ? ['  COMMAND is a program in the image that fails when the service does not work.']
    : [];
  return ['', title, ...(lines === undefined ? [] : [indented(lines, 2)]), ...open, ...typed];
}

/** A rehearsal as text, in English. */
export function reportOf(rehearsal: Rehearsal): string {
  const { name, refusal, findings, assumptions, untried } = rehearsal;
  const serious = findings.filter(({ weight }) => weight === 'serious');
  const notes = findings.filter(({ weight }) => weight === 'note');
  const list = (title: string, texts: readonly { en: string }[]): string[] =>
    texts.length === 0 ? [] : ['', title, ...texts.map(({ en }) => `  ${en}`)];
  return [
    `What changes in the stack ${name}`,
    ...changeLines(rehearsal.changes),
    ...(refusal === undefined ? [] : ['', 'Docker says', indented(refusal, 2)]),
    ...releaseLines(rehearsal),
    ...lossLines(rehearsal),
    ...findingLines(serious, `Serious: ${serious.length}`),
    ...cureLines(serious, 'What helps against these'),
    ...findingLines(notes, 'Worth knowing'),
    ...cureLines(notes, 'What helps against these'),
    ...list('Taken for granted', assumptions),
    ...list('Not tried', untried),
    ...(rehearsal.valuesHidden
      ? ['', 'Values that may contain passwords are hidden. Use --show-values to see them.']
      : []),
    '',
  ].join('\n');
}
