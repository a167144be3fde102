import { emulatorVersion, isRecordedBefore } from '../../../lab/script/header.ts';
import { fill, say, type Text } from '../../../i18n/text.ts';
import type { Cause, CauseDetails } from './cause.ts';
import { conditionsFor } from './conditions.ts';
import { formatIncidentId, type IncidentId } from './id.ts';
import { incidentStep, type Fault, type Incident } from './incident.ts';
import { namesOf, type Names } from './names.ts';
import { neighborsOf } from './neighbors.ts';
import { noteOnProtectiveRule } from './past.ts';
import { planIncident, type IncidentPlan } from './plan.ts';
import { briefingOf, reportOf } from './report.ts';
import { commandOf, registriesFor, setupFor } from './setup.ts';
import { suspectsOf } from './suspects.ts';

const goal: Text = { en: 'Restore the service.', ko: '서비스를 복구하세요.' };

/**
 * The incident that an ID defines. The same ID gives the same incident everywhere.
 * @param emulator the version that recorded an attempt, to grade it by the rules of its time
 * @throws RangeError if there is no such version of the generator
 */
export const generateIncident = (id: IncidentId, emulator = emulatorVersion): Incident =>
  incidentFrom(id, planIncident(id), emulator);

/** The incident for a plan. Tests use this to try a combination of causes that they have chosen. */
export function incidentFrom(id: IncidentId, plan: IncidentPlan, emulator = emulatorVersion): Incident {
  const { app, causes, oddities, dbHost } = plan;
  const names = namesOf(app, dbHost);
  const details = causes.map((cause) => cause.details(app));
  const { deploy, inject, starts } = setupFor(id, app, details, oddities, names);
  const startedBy = starts.map((index) => `${incidentStep}.setup.${index}`);
  const faults = nonEmpty(
    causes.map((cause, i) => ({ ...faultOf(cause, details[i]!, names), startedBy: startedBy[i] })),
  );
  const suspects = id.version > 1 ? suspectsOf(id, plan) : [];
  const { title, report } = reportOf(id, app, details, names);
  const neighbors = neighborsOf(id, names['worker']!);
  const conditions = conditionsFor(app, neighbors, !isRecordedBefore({ emulator }, 5));
  return {
    id,
    title,
    report,
    briefing: briefingOf(app, { ...names, ...neighbors }),
    faults,
    suspects: suspects.map((cause) => ({ cause: cause.id, title: say(cause.details(app).title, names) })),
    oddities: [...oddities.map(({ note }) => say(note, names)), ...(id.version > 1 ? [noteOnProtectiveRule] : [])],
    bystanders: oddities.flatMap(({ service }) => (service === undefined ? [] : fill(service, names, 'en'))),
    ...(id.version > 1 && { neighbors }),
    stack: app.name,
    usualTasks: Object.fromEntries(Object.entries(app.tasks).map(([key, n]) => [`${app.name}_${key}`, n])),
    deployment: commandOf('{deploy}', names),
    conditions: conditions.map(({ words }) => words),
    lesson: {
      id: `incident-${formatIncidentId(id)}`,
      number: id.seed,
      title,
      minutes: 5 * causes.reduce((sum, { level }) => sum + level, 0),
      kind: 'incident',
      start: 'S3',
      own: registriesFor(app, details, names),
      setup: deploy,
      steps: [
        {
          id: incidentStep,
          title,
          goal,
          setup: inject,
          checks: conditions.map(({ check, words }) => ({ ...check, words })),
          hint: faults[0].hints[0],
          secondHint: faults[0].hints[1],
          solution: faults.flatMap(({ repairs }) => repairs[0].commands),
        },
      ],
    },
  };
}

function faultOf({ id, lesson }: Cause, details: CauseDetails, names: Names): Fault {
  const filled = (text: Text): Text => say(text, names);
  return {
    cause: id,
    lesson,
    title: filled(details.title),
    event: filled(details.event),
    ...(details.causingStack && { causingStack: details.causingStack }),
    explanation: filled(details.explanation),
    prevention: filled(details.prevention),
    hints: [filled(details.hints[0]), filled(details.hints[1])],
    diagnosis: nonEmpty(
      details.diagnosis.map(({ run, purpose }) => ({ ...commandOf(run, names), purpose: filled(purpose) })),
    ),
    evidence: new RegExp(commandOf(details.evidence, names).line),
    repairs: nonEmpty(
      details.repairs.map(({ name, commands }) => ({
        name: filled(name),
        commands: commands.map((line) => commandOf(line, names)),
      })),
    ),
  };
}

function nonEmpty<T>([first, ...others]: readonly T[]): [T, ...T[]] {
  if (first === undefined) throw new RangeError('The list is empty.');
  return [first, ...others];
}
