import { text } from '../../../i18n/text.ts';
import type { Printer, View } from '../../../lab/index.ts';
import { invocationOf, invocationsIn, type Invocation } from '../../../shell/invocations.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet } from '../predicate.ts';
import { polled } from '../shared/polling.ts';
import { excerpt } from '../shared/sentences.ts';

/* The check that the learner has looked at something. */

type Command = Pick<Invocation, 'program' | 'args' | 'docker'>;

const operandsOf = ({ docker, args }: Command): readonly string[] =>
  docker?.operands ?? args.filter((arg) => !arg.startsWith('-'));

/** Whether an operand is a name, or the beginning of the ID of something with that name. */
function refersTo(operand: string, name: string, { swarm, containers }: View): boolean {
  if (operand === name) return true;
  const tables = [containers, swarm?.services, swarm?.secrets, swarm?.configs, swarm?.networks, swarm?.nodes];
  return tables
    .flatMap((table) => Object.values<{ id: string; name?: string; hostname?: string }>(table ?? {}))
    .some((each) => (each.name ?? each.hostname) === name && each.id.startsWith(operand));
}

function isRunOf(wanted: Command, ran: Command, now: View): boolean {
  const [name = '', given] = [wanted.docker?.name, ran.docker?.name];
  const isSameCommand = name === '' || name === given || (given === 'inspect' && name.endsWith(' inspect'));
  return (
    ran.program === wanted.program &&
    isSameCommand &&
    !ran.args.includes('--help') &&
    operandsOf(wanted).every((each) => operandsOf(ran).some((operand) => refersTo(operand, each, now)))
  );
}

/** Whether the shell only gave the learner's own words back. */
const repeats = ({ command }: Printer, part: string): boolean =>
  typeof command === 'string' &&
  invocationsIn(command).some(
    ({ program, args }) => program === 'history' || [program, ...args].join(' ').includes(part),
  );

/** The commands that may have printed the text. */
function suspects(printer: Printer, part: string): Command[] {
  const { command } = printer;
  // A filter only passes on what another program has printed, but `docker exec` and `docker run` are meant to.
  if (typeof command !== 'string') return [invocationOf(command)].filter(({ docker }) => docker ?? !printer.isRelay);
  return invocationsIn(command).filter(({ program }) => !repeats(printer, part) || /^(echo|printf)$/.test(program));
}

/** A task's container is named after its service. */
const isIn = ({ container = '' }: Printer, name: string): boolean => `${container}.`.startsWith(`${name}.`);

export const printedAlone = defineCheck('printed', {
  description:
    "A program has printed it during the step, and hasn't failed. See [Steps whose work is to look](#steps-whose-work-is-to-look).",
  options: (is) => ({
    by: is.optional(is.commandList, 'One of these commands printed it.'),
    in: is.optional(is.name, "The program ran in this container, or in one of this service's."),
    host: is.optional(is.host, 'The program ran on this host, or in a container there.'),
    'may-fail': is.optional(is.yes, 'A program that fails counts too, for a step that asks to read an error.'),
  }),
  goals: {
    printed: text('터미널에서 {want} 확인', "You've seen {want} in a terminal"),
    printedBy: text('{command}의 출력에서 {want} 확인', "You've seen {want} in the output of {command}"),
    printedIn: text('{what} ({place} 안에서)', '{what} (inside {place})'),
    printedOn: text('{what} ({place}에서)', '{what} (on {place})'),
  },
  messages: {
    notPrinted: text('아직 어떤 명령도 {want} 내용을 출력하지 않았어요.', 'No command has printed {want} yet.'),
    printedOtherwise: text(
      '{want|이/가} 나오긴 했지만, 이 단계에서 볼 출력은 아니에요. 명령과 실행한 곳, 오류가 없었는지 확인하세요.',
      "{want} has appeared, but not in the output that this step asks for. Check the command, where you ran it, and that it didn't fail.",
    ),
  },
  create: ({ goals, messages }, part, { by, in: container, host, 'may-fail': mayFail }) => {
    const [probe, want] = [{ type: 'printed', text: part } as const, excerpt(part)];
    const commands = by?.flatMap((line) => invocationsIn(line)[0] ?? []);
    const counts = (printer: Printer, now: View): boolean =>
      (mayFail ?? !printer.hasFailed) &&
      (container === undefined || isIn(printer, container)) &&
      (host === undefined || printer.host === host) &&
      (commands?.some((command) => suspects(printer, part).some((ran) => isRunOf(command, ran, now))) ??
        !(printer.isRelay || repeats(printer, part)));
    const isBare = [by, container, host, mayFail].every((option) => option === undefined);
    const what = by ? sentence(goals.printedBy, { want, command: by[0]! }) : sentence(goals.printed, { want });
    const place = container ?? host;
    return {
      goal: place ? sentence(container ? goals.printedIn : goals.printedOn, { what, place }) : what,
      ...polled(probe),
      begin:
        ({ clock: { now: began } }) =>
        ({ now, resultOf }) => {
          const { printers = [], printedAt = -Infinity } = resultOf?.(probe) ?? {};
          const recent = printers.filter(({ at }) => at > began);
          // Work in older labs keeps the marks that any successful command line earned.
          if (recent.some((printer) => counts(printer, now)) || (isBare && printedAt > began)) return met;
          return unmet(recent.length > 0 ? messages.printedOtherwise : messages.notPrinted, { want });
        },
    };
  },
});
