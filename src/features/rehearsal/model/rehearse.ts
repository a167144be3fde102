import { deploy } from './deploy.ts';
import { contextOf } from './findings/evidence.ts';
import { findingsOf } from './findings/index.ts';
import { tryFixes, withFixes } from './fixes/index.ts';
import { excerptsOf } from './hiding/stack-file.ts';
import { RehearsalSetup } from './setup.ts';
import { runTrials, scriptsOf } from './trials/run.ts';
import type { TrialThreads } from './trials/runner.ts';
import type { Finding, NotUp, Rehearsal, RehearsalInput } from './types.ts';
import { unknownsOf } from './unknowns.ts';
import { verdictOf } from './verdict.ts';
import { assumptionsOf, caveatsOf, guessedSize, guessesOf, untriedOf } from './words.ts';

/** Adds the text of its line to each finding. */
function withExcerpts({ input, showValues }: RehearsalSetup, findings: readonly Finding[]): Finding[] {
  const linesOf = (text: string) => new Map(text.split('\n').map((line, i) => [i + 1, line.trim()]));
  const files = new Map(
    input.stack.files.map(({ name, text }) => [name, showValues ? linesOf(text) : excerptsOf(text)]),
  );
  return findings.map((finding) => {
    const excerpt = finding.place && files.get(finding.place.file)?.get(finding.place.line);
    return excerpt === undefined ? finding : { ...finding, excerpt };
  });
}

/**
 * Deploys a stack in a lab, and tells what changes, how the release goes, and what it costs to lose a node or the
 * registry.
 *
 * @param threads lets the trials of a large swarm use further cores
 * @returns a function that writes the report. Its findings are in the same order with and without values
 */
export async function runRehearsal(
  input: RehearsalInput,
  threads?: TrialThreads,
): Promise<(showValues: boolean) => Rehearsal> {
  const first = new RehearsalSetup(input);
  const tried = await runTrials(first, await deploy(first), { threads });
  const { facts, stackLab, content, deployed } = tried;
  const fixes = await tryFixes(first, findingsOf(contextOf(first, tried)), facts);
  return (showValues) => {
    const setup = showValues === first.showValues ? first : new RehearsalSetup({ ...input, showValues });
    const { findings, fix } = withFixes(setup, findingsOf(contextOf(setup, tried)), fixes);
    const changes = tried.changesFor(setup);
    const unknowns = unknownsOf(setup, facts, content, deployed.supplied);
    const guesses = guessesOf(setup, tried, unknowns, findings);
    // For a first deployment on an empty swarm, the guesses say all of this more briefly.
    const listsUnknowns = unknowns.length > 0 && (!setup.isInvented || input.before !== undefined);
    const quoted = ({ service, why }: NotUp): NotUp => ({ service, why: setup.quote(why) });
    return {
      ...facts,
      changes,
      ...(facts.refusal === undefined ? {} : { refusal: setup.quote(facts.refusal) }),
      notUp: facts.notUp.map(quoted),
      ...(facts.unchecked ? { unchecked: facts.unchecked.map(quoted) } : {}),
      valuesHidden: !showValues,
      verdict: verdictOf(facts, findings, guesses.length > 0),
      guesses: [...guessedSize(setup, tried), ...guesses],
      findings: withExcerpts(setup, findings),
      ...(fix ? { fix } : {}),
      ...(listsUnknowns ? { unknowns } : {}),
      caveats: caveatsOf(setup, tried),
      assumptions: assumptionsOf(setup, tried),
      untried: untriedOf(setup, tried),
      scripts: scriptsOf(tried, setup.scriptOf(stackLab, changes)),
    };
  };
}

export const rehearse = async (input: RehearsalInput, threads?: TrialThreads): Promise<Rehearsal> =>
  (await runRehearsal(input, threads))(input.showValues ?? false);
