import type { Probe, ProbeResult, View } from '../../lab/index.ts';
import { say, text, type Text } from '../../i18n/text.ts';
import { StepPolling } from './polling.ts';
import { probeConditions } from './messages/probes.ts';
import { met, unmet, type Predicate, type Judgement } from './predicate.ts';

/* Checks on what the view doesn't show: the files of a host and the output of a command. */

export const probeMessages = {
  reading: text('{H}의 {path} 파일을 확인하고 있어요.', 'Checking {path} on {H}.'),
  noFile: text('{H}에 아직 {path} 파일이 없어요.', "{path} doesn't exist on {H} yet."),
  lacks: text('{H}의 {path} 파일에 아직 {want|이/가} 없어요.', "{path} on {H} doesn't contain {want} yet."),
  notRun: text(
    '다른 조건이 모두 맞으면 명령을 자동으로 실행해서 확인해요.',
    'A command will check this for you once everything else is in place.',
  ),
  hostOff: text(
    '{H}의 전원이 꺼져 있어서 {command} 명령을 실행할 수 없어요.',
    "{command} can't run because {H} is powered off.",
  ),
  timedOut: text('{command} 명령이 30초 안에 끝나지 않았어요.', "{command} didn't finish within 30 seconds."),
  silent: text(
    '{command} 명령이 아무것도 출력하지 않고 종료 코드 {exit|으로/로} 끝나요.',
    '{command} prints nothing and exits with code {exit}.',
  ),
  otherOutput: text('{command} 명령의 출력은 지금 {have|이에요/예요}.', 'Right now, {command} prints {have}.'),
  otherExit: text(
    '{command} 명령이 {have|을/를} 출력하고 종료 코드 {exit|으로/로} 끝나요.',
    'Right now, {command} exits with code {exit} and prints {have}.',
  ),
} as const satisfies Readonly<Record<string, Text>>;

/** Text on one line, to go between backticks. */
function excerpt(whole: string, length = 120): string {
  const line = whole
    .slice(0, 20 * length)
    .replace(/[\s\x00-\x1f]+/g, ' ')
    .replaceAll('`', "'")
    .trim();
  return line.length > length ? `${line.slice(0, length)}…` : line;
}

/** Windows line endings match those of Unix, in both texts. */
const includes = (whole: string, part: string): boolean =>
  whole.replaceAll('\r\n', '\n').includes(part.replaceAll('\r\n', '\n'));

function probing(
  name: string,
  description: Text,
  probe: Probe,
  judge: (result: ProbeResult | undefined, now: View) => Judgement,
): Predicate {
  return {
    name,
    words: description,
    probe,
    createPolling: (checks, start, onResults) => new StepPolling(checks, start, onResults),
    begin: () => {
      // Searching a long text on each change of the view would be slow.
      let last: { result: ProbeResult | undefined; hosts: View['hosts']; verdict: Judgement } | undefined;
      return ({ now, resultOf }) => {
        const result = resultOf?.(probe);
        if (!last || last.result !== result || last.hosts !== now.hosts)
          last = { result, hosts: now.hosts, verdict: judge(result, now) };
        return last.verdict;
      };
    },
  };
}

/** A host has a file at this absolute path, which contains the text if one is given. */
export function hostFile(H: string, path: string, contains?: string): Predicate {
  const values = { H, path, want: excerpt(contains ?? '') };
  return probing(
    `hostFile(${H},${path}${contains === undefined ? '' : `~${contains}`})`,
    say(contains === undefined ? probeConditions.exists : probeConditions.contains, values),
    { type: 'file', host: H, path },
    (result) => {
      if (!result) return unmet(probeMessages.reading, values);
      if (result.text === undefined) return unmet(probeMessages.noFile, values);
      return includes(result.text, contains ?? '') ? met : unmet(probeMessages.lacks, values);
    },
  );
}

/**
 * A command on a host gives the expected result. It runs in a replayed copy of the lab, so whatever it changes is lost.
 * @param expected `prints`: part of the standard output or error. `exit`: by default any with `prints`, and 0 without
 */
export function runs(H: string, command: string, expected: { prints?: string; exit?: number } = {}): Predicate {
  const { prints, exit = prints === undefined ? 0 : undefined } = expected;
  const shown = excerpt(command, 60);
  const withoutOutput = exit === 0 ? probeConditions.succeeds : probeConditions.exits;
  const withOutput = exit === undefined ? probeConditions.prints : probeConditions.printsAndExits;
  return probing(
    `runs(${H},${command}${prints === undefined ? '' : `~${prints}`})${exit === undefined ? '' : `=${exit}`}`,
    say(prints === undefined ? withoutOutput : withOutput, {
      H,
      command: excerpt(command),
      want: excerpt(prints ?? ''),
      exit: exit ?? 0,
    }),
    { type: 'command', host: H, command },
    (result, now) => {
      if (now.hosts[H]?.powered === false) return unmet(probeMessages.hostOff, { H, command: shown });
      if (!result) return unmet(probeMessages.notRun);
      if (result.exit === undefined) return unmet(probeMessages.timedOut, { command: shown });
      const { text: output = '' } = result;
      if (includes(output, prints ?? '') && result.exit === (exit ?? result.exit)) return met;
      const values = { command: shown, have: excerpt(output, 80), exit: result.exit };
      if (values.have === '') return unmet(probeMessages.silent, values);
      return unmet(result.exit === 0 && !exit ? probeMessages.otherOutput : probeMessages.otherExit, values);
    },
  );
}
